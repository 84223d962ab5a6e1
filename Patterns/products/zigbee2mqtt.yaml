product: zigbee2mqtt
images: [koenkk/zigbee2mqtt, ghcr.io/koenkk/zigbee2mqtt]
data:
  - {path: /app/data, uid: 0}
rules:
  - match: 'Zigbee2MQTT started!'
    role: ready
  - match: 'No valid USB adapter found'
    class: device-missing
    object: /dev/ttyUSB0, /dev/ttyACM0
    meaning: No known stick is in the container.
    fix: 'Add it under devices: and name port and adapter in configuration.yaml.'
    versions: ">=2"
    source: Koenkk/zigbee-herdsman src/adapter/adapterDiscovery.ts @a70284ac
  - match: "Error while opening serialport '{}'"
    class: device-missing
    object: serial.port
    meaning: The port is missing, in use or not allowed.
    fix: Stop other users of the stick (ZHA, deCONZ), pass the device, and add the group of the device with group_add.
    source: Koenkk/zigbee-herdsman src/adapter/deconz/driver/driver.ts @a70284ac
  - match: 'Failed to connect to the adapter'
    class: device-missing
    object: serial.adapter
    meaning: The port opens, but the stick does not answer as that type.
    fix: Set the right serial.adapter (ember, zstack, deconz), check speed and flow control.
    source: Koenkk/zigbee-herdsman src/adapter/z-stack/adapter/zStackAdapter.ts @a70284ac
  - match: 'startup failed - configuration-adapter mismatch - see logs above for more information'
    class: setting-invalid
    object: coordinator_backup.json
    meaning: Network key or PAN of the settings differ from those in the stick.
    fix: Put back the old values; a new network means that all devices must be paired again.
    source: Koenkk/zigbee-herdsman src/adapter/z-stack/adapter/manager.ts @a70284ac
  - match: 'MQTT failed to connect, exiting... ({cause})'
    class: connection-refused
    object: mqtt.server
    meaning: The broker does not answer or refuses the login.
    fix: Set mqtt.server to mqtt://mosquitto:1883, with the name of the broker service, and its user and password.
    source: Koenkk/zigbee2mqtt lib/controller.ts @6835cbf5
  - match: 'Not connected to MQTT server!'
    class: connection-refused
    object: mqtt.server
    meaning: The connection was lost later on.
    fix: Look at the log of the MQTT broker, and check mqtt.server.
    source: Koenkk/zigbee2mqtt lib/mqtt.ts @6835cbf5
  - match: 'Refusing to start because configuration is not valid, found the following errors:'
    class: setting-invalid
    object: configuration.yaml
    meaning: The next lines name each wrong setting.
    fix: Correct them in the data volume.
    source: Koenkk/zigbee2mqtt lib/util/onboarding.ts @6835cbf5
  - match: 'Adapter disconnected, stopping'
    class: device-missing
    object: serial.port
    meaning: The stick was disconnected while running.
    fix: 'Use a USB extension cable or hub with power, and restart: unless-stopped.'
    source: Koenkk/zigbee2mqtt lib/controller.ts @6835cbf5
  - match: "Using '{}' as data directory"
    role: noise
    meaning: Normal.
