product: tvheadend
images: [lscr.io/linuxserver/tvheadend, linuxserver/tvheadend, ghcr.io/tvheadend/tvheadend]
refuses:
  - says:
      - 'configuration path {path} is not r/w'
      - 'failed to create settings directory {path}'
    class: path-not-permitted
    object: '{path}'
    means: The user of PUID may not write the configuration.
    fix: Set PUID and PGID to the owner of the folder on the host.
    source: tvheadend/tvheadend src/config.c @80729d2f
  - says:
      - 'unable to determine tvheadend home'
      - 'environment variable HOME is not set'
    class: setting-missing
    object: '--config'
    means: It does not know where to keep its settings.
    fix: Add --config /config to the command.
    source: tvheadend/tvheadend src/config.c @80729d2f
harmless:
  - says: 'found duplicate source id'
    why: A list of channels that comes with it.
  - says: 'Access control checking disabled'
    why: Fine for the first set-up only.
  - says: 'Illegal instruction handler (might be OK)'
    why: It says so itself.
data:
  - {path: /config, note: 'uid: PUID'}
  - {path: /recordings, note: 'uid: PUID'}
