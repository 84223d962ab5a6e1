product: calibre-web
images: [lscr.io/linuxserver/calibre-web, linuxserver/calibre-web, crocodilestick/calibre-web-automated, technosoft2000/calibre-web]
repository: https://github.com/janeczku/calibre-web
data:
  - {path: /config, note: 'uid: PUID'}
  - {path: /books, note: 'the Calibre library with metadata.db; uid: PUID'}
rules:
  - role: ready
    match:
      - 'Calibre-Web: server started on'
      - 'Starting Gevent server on'
      - 'Starting Tornado server on'
  - match: 'Settings database is not writeable. Exiting...'
    class: path-not-permitted
    object: /config/app.db
    meaning: The settings file app.db cannot be written or locked, often on a network share.
    fix: 'Make PUID:PGID the owner of the host folder mounted at /config, and keep it on a local disk.'
    source: janeczku/calibre-web cps/ub.py @7ec475e1
    examples:
      match:
        - |
          calibre-web-1  | Settings database is not writeable. Exiting...
          calibre-web-1 exited with code 1
  - match: 'attempt to write a readonly database'
    class: path-not-permitted
    object: /books/metadata.db
    meaning: The library's metadata.db belongs to another user or is mounted read-only.
    fix: Mount the folder of the books without ro, and check that PUID may write metadata.db and its folder.
    source: seen in public reports; linuxserver/docker-calibre-web README.md @b0e7f96e
  - match: 'Cannot import {name} module, it is needed to run calibre-web'
    class: module-missing
    object: '{name}'
    meaning: A Python module is not in the image.
    fix: Pull the image again, or install the package that provides the module {name} in your own Dockerfile.
    source: janeczku/calibre-web cps/__init__.py @7ec475e1
    examples:
      match:
        - |
          calibre-web-1  | Cannot import flask_wtf module, it is needed to run calibre-web
          calibre-web-1 exited with code 1
  - match: 'Certfile path is invalid. Exiting...'
    class: file-missing
    object: '-c'
    meaning: The certificate given on the command line is not in the container.
    fix: Mount it, or leave out -c and -k and let the reverse proxy do https.
    source: janeczku/calibre-web cps/cli.py @7ec475e1
  - match: 'Keyfile path is invalid. Exiting...'
    class: file-missing
    object: '-k'
    meaning: The key given on the command line is not in the container.
    fix: Mount it, or leave out -c and -k.
    source: janeczku/calibre-web cps/cli.py @7ec475e1
  - match: 'The specified paths for the ssl certificate file and/or key file seem to be broken.'
    class: file-missing
    object: certificate
    meaning: The certificate or key is not at the configured path, so the server uses plain HTTP.
    fix: Mount both files at the paths that the next lines name.
    source: janeczku/calibre-web cps/server.py @7ec475e1
  - match: 'Calibre-Web: error {cause}'
    class: port-taken
    object: '8083'
    meaning: The web server could not be started on its address.
    fix: Free the port, or set another one with CALIBRE_PORT.
    source: janeczku/calibre-web cps/server.py @7ec475e1
  - match: 'version does not meet the requirements. Should: {}, Found:'
    role: noise
    meaning: Optional modules do not have the expected versions; the application still runs.
