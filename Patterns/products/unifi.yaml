product: unifi
images: [lscr.io/linuxserver/unifi-network-application, linuxserver/unifi-network-application]
data:
  - {path: /config, note: PUID}
rules:
  - match: '*** Defined MONGO_HOST {host} is not reachable, cannot proceed. ***'
    class: connection-refused
    object: '{host}'
    meaning: MongoDB does not answer at that name.
    fix: Check that the service {host} runs and is on the same network; it must be a separate container.
    source: seen in public reports
