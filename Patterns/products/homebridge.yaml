product: homebridge
images: [homebridge/homebridge, ghcr.io/homebridge/homebridge, oznu/homebridge]
repository: https://github.com/homebridge/homebridge
data:
  - {path: /homebridge}
rules:
  - match: 'Homebridge v{} (HAP v{}) ({}) is running on port'
    role: ready
  - match: 'bind EADDRINUSE 0.0.0.0:5353'
    class: port-taken
    object: '5353/udp'
    meaning: Another mDNS service, usually the host's Avahi, has exclusive use of this port.
    fix: 'Set bridge: advertiser: to ciao or avahi as it fits the host, or stop Avahi on the host if nothing needs it.'
    source: homebridge/docker-homebridge#107
  - match: 'Error: dns service error: unknown'
    class: connection-refused
    object: avahi-daemon
    meaning: The mDNS service cannot be queried.
    fix: Set ENABLE_AVAHI=1, or choose ciao as advertiser in the settings.
    source: homebridge/docker-homebridge#5
  - match: 'There was a problem reading your config.json file.'
    class: setting-invalid
    object: config.json
    meaning: The settings file is not valid JSON.
    fix: >-
      Copy config.json, then correct it at the location in the error below. Only if that fails, restore this one file
      from the backups folder; its later changes are lost.
    replaces-data: true
    source: homebridge/homebridge src/server.ts @50f91541
    examples:
      match:
        - |
          homebridge-1  | There was a problem reading your config.json file.
          homebridge-1 exited with code 1
      no-match:
        - 'There was a problem reading your config.json file: Permission denied'
  - match: 'No plugin was found for the platform "{name}" in your config.json.'
    class: module-missing
    object: '{name}'
    meaning: The plugin of this platform is not installed.
    fix: Install it on the page Plugins, or remove the platform from config.json.
    source: homebridge/homebridge src/pluginManager.ts @50f91541
  - match: 'No plugin was found for the accessory "{name}" in your config.json.'
    class: module-missing
    object: '{name}'
    meaning: The plugin of this accessory is not installed.
    fix: Install it on the page Plugins, or remove the accessory from config.json.
    source: homebridge/homebridge src/pluginManager.ts @50f91541
  - match: 'ERROR LOADING PLUGIN {name}:'
    class: module-missing
    object: '{name}'
    meaning: A plugin cannot be loaded; the lines after it say why.
    fix: Update or reinstall it on the page Plugins.
    source: homebridge/homebridge src/pluginManager.ts @50f91541
  - match: 'Must be 6 pairs of colon-separated hexadecimal chars (A-F 0-9), like a MAC address.'
    class: setting-invalid
    object: username
    meaning: The username of a bridge has the wrong format.
    fix: 'Set bridge: username: to a value like CC:22:3D:E3:CE:30, using a different one for each bridge.'
    source: homebridge/homebridge src/server.ts @50f91541
    examples:
      match:
        - |
          homebridge-1  | Not a valid username: homebridge. Must be 6 pairs of colon-separated hexadecimal chars (A-F 0-9), like a MAC address.
          homebridge-1 exited with code 1
  - match: 'This plugin slows down Homebridge.{}was slow to respond'
    role: noise
    meaning: One plugin answered late, but it answered.
