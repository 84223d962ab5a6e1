product: sabnzbd
images: [lscr.io/linuxserver/sabnzbd, linuxserver/sabnzbd, ghcr.io/hotio/sabnzbd]
repository: https://github.com/sabnzbd/sabnzbd
data:
  - {path: /config, note: PUID}
rules:
  - match: 'Refused connection with hostname "{host}" from:'
    class: refused-by-policy
    object: '{host}'
    meaning: The web interface was accessed through a host name that is not allowed.
    fix: If {host} is a name of your server, add it to host_whitelist in /config/sabnzbd.ini and restart.
    source: sabnzbd/sabnzbd @5f933ddc
