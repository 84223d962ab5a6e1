product: plex
images: [plexinc/pms-docker, lscr.io/linuxserver/plex, linuxserver/plex]
ready:
  - 'Starting Plex Media Server.'
refuses:
  - says: 'No version specified in install.  Broken image'
    class: program-bug
    object: version.txt
    means: The image is incomplete.
    fix: Pull it again.
    source: plexinc/pms-docker root/etc/cont-init.d/50-plex-update @helm-chart-1.5.0
  - says: 'Failed to fetch update'
    class: peer-unreachable
    means: The package could not be downloaded at the start.
    fix: Check the network; a fixed version tag needs no download.
    source: plexinc/pms-docker root/plex-common.sh @helm-chart-1.5.0
harmless:
  - says: 'Could not get update version'
    why: The look-up of a newer version failed; Plex starts with the version that it has.
  - says: 'Attempting to obtain server token from claim token'
    why: 'Normal with PLEX_CLAIM; if no line about success follows, the token was refused, as it lives only minutes: get a new one.'
  - says: 'Critical: libusb_init failed'
    why: Plex looks for a TV tuner on USB; without one it says this.
data:
  - {path: /config, note: 'uid: 1000 or PLEX_UID'}
