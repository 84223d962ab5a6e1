product: plex
images: [plexinc/pms-docker, lscr.io/linuxserver/plex, linuxserver/plex]
repository: https://github.com/plexinc/pms-docker
data:
  - {path: /config, note: 'uid: 1000 or PLEX_UID'}
rules:
  - match: 'Starting Plex Media Server.'
    role: ready
  - match: 'No version specified in install.  Broken image'
    class: program-bug
    object: version.txt
    meaning: The image is incomplete.
    fix: Pull it again.
    source: plexinc/pms-docker root/etc/cont-init.d/50-plex-update @helm-chart-1.5.0
  - match: 'Failed to fetch update'
    class: peer-unreachable
    meaning: The package could not be downloaded at the start.
    fix: Check the network; a fixed version tag needs no download.
    source: plexinc/pms-docker root/plex-common.sh @helm-chart-1.5.0
  - match: 'Could not get update version'
    role: noise
    meaning: The look-up of a newer version failed; Plex starts with the version that it has.
  - match: 'Attempting to obtain server token from claim token'
    role: noise
    meaning: 'Normal with PLEX_CLAIM; if no line about success follows, the token was refused, as it expires within minutes: get a new one.'
  - match: 'Critical: libusb_init failed'
    role: noise
    meaning: Plex looks for a TV tuner on USB; without one it says this.
