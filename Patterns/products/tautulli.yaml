product: tautulli
images: [ghcr.io/tautulli/tautulli, tautulli/tautulli, lscr.io/linuxserver/tautulli, linuxserver/tautulli, ghcr.io/hotio/tautulli]
repository: https://github.com/Tautulli/Tautulli
data:
  - {path: /config, note: 'uid: PUID'}
rules:
  - match: 'Tautulli is ready!'
    role: ready
  - class: path-not-permitted
    match:
      - 'Cannot write to the data directory: {path}. Exiting...'
      - 'Could not create data directory: {path}. Exiting....'
    object: '{path}'
    meaning: The user set by PUID cannot write to the folder.
    fix: Set PUID and PGID to the owner of the folder on the host.
    source: Tautulli/Tautulli Tautulli.py @c7153deb
  - class: path-not-permitted
    match:
      - "Cannot write to {name} dir '{path}'"
      - "Could not create {name} dir '{path}'"
    object: '{path}'
    meaning: One of its folders cannot be written.
    fix: Set PUID and PGID to the owner of the folder on the host.
    source: Tautulli/Tautulli plexpy/__init__.py @c7153deb
  - match: "Can't connect to the database: {cause}"
    class: data-damaged
    object: tautulli.db
    meaning: 'The database cannot be opened: damaged, or on a network disk.'
    fix: >-
      Check that /config is writable and has free space. Continue only if the error says that the database is malformed.
    procedure: sqlite-rescue
    replaces-data: true
    source: Tautulli/Tautulli plexpy/__init__.py @c7153deb
    examples:
      match:
        - |
          tautulli-1  | Can't connect to the database: malformed database schema
          tautulli-1 exited with code 1
      no-match:
        - 'Can''t connect to the database: No space left on device'
  - match: 'Tautulli WebStart :: Failed to start Tautulli: {cause}'
    class: port-taken
    object: '8181'
    meaning: The web server cannot listen.
    fix: Free port 8181, or give it another one.
    source: Tautulli/Tautulli plexpy/webstart.py @c7153deb
  - match: 'Web server authentication is disabled!'
    role: noise
    meaning: A security hint.
