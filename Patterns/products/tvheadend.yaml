product: tvheadend
images: [lscr.io/linuxserver/tvheadend, linuxserver/tvheadend, ghcr.io/tvheadend/tvheadend]
repository: https://github.com/tvheadend/tvheadend
data:
  - {path: /config, note: 'uid: PUID'}
  - {path: /recordings, note: 'uid: PUID'}
rules:
  - class: path-not-permitted
    match:
      - 'configuration path {path} is not r/w'
      - 'failed to create settings directory {path}'
    object: '{path}'
    meaning: The user set by PUID cannot write to the configuration folder.
    fix: Set PUID and PGID to the owner of the folder on the host.
    source: tvheadend/tvheadend src/config.c @80729d2f
  - class: setting-missing
    match:
      - 'unable to determine tvheadend home'
      - 'environment variable HOME is not set'
    object: '--config'
    meaning: It does not know where to keep its settings.
    fix: Add --config /config to the command.
    source: tvheadend/tvheadend src/config.c @80729d2f
  - match: 'found duplicate source id'
    role: noise
    meaning: This concerns a channel list that ships with Tvheadend.
  - match: 'Access control checking disabled'
    role: noise
    meaning: Fine for the first set-up only.
  - match: 'Illegal instruction handler (might be OK)'
    role: noise
    meaning: The line itself says that it is harmless.
