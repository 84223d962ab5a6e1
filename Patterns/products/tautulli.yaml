product: tautulli
images: [ghcr.io/tautulli/tautulli, tautulli/tautulli, lscr.io/linuxserver/tautulli, linuxserver/tautulli, ghcr.io/hotio/tautulli]
ready:
  - 'Tautulli is ready!'
refuses:
  - says:
      - 'Cannot write to the data directory: {path}. Exiting...'
      - 'Could not create data directory: {path}. Exiting....'
    class: path-not-permitted
    object: '{path}'
    means: The user of PUID may not write the folder.
    fix: Set PUID and PGID to the owner of the folder on the host.
    source: Tautulli/Tautulli Tautulli.py @c7153deb
  - says:
      - "Cannot write to {name} dir '{path}'"
      - "Could not create {name} dir '{path}'"
    class: path-not-permitted
    object: '{path}'
    means: One of its folders cannot be written.
    fix: Set PUID and PGID to the owner of the folder on the host.
    source: Tautulli/Tautulli plexpy/__init__.py @c7153deb
  - says: "Can't connect to the database: {cause}"
    class: data-damaged
    object: tautulli.db
    means: 'The database cannot be opened: damaged, or on a network disk.'
    fix: Put back a copy from the backups folder below /config.
    source: Tautulli/Tautulli plexpy/__init__.py @c7153deb
  - says: 'Tautulli WebStart :: Failed to start Tautulli: {cause}'
    class: port-taken
    object: '8181'
    means: The web server cannot listen.
    fix: Free port 8181, or give it another one.
    source: Tautulli/Tautulli plexpy/webstart.py @c7153deb
harmless:
  - says: 'Web server authentication is disabled!'
    why: A hint on safety.
data:
  - {path: /config, note: 'uid: PUID'}
