product: zigbee2mqtt
images: [koenkk/zigbee2mqtt, ghcr.io/koenkk/zigbee2mqtt]
repository: https://github.com/Koenkk/zigbee2mqtt
data:
  - {path: /app/data, uid: 0}
rules:
  - match: 'Zigbee2MQTT started!'
    role: ready
  - match: 'No valid USB adapter found'
    class: device-missing
    object: /dev/ttyUSB0, /dev/ttyACM0
    meaning: No recognized USB adapter is available in the container.
    fix: 'Add the adapter under devices: and set port and adapter in configuration.yaml.'
    versions: ">=2"
    source: Koenkk/zigbee-herdsman src/adapter/adapterDiscovery.ts @a70284ac
    examples:
      match:
        - |
          zigbee2mqtt-1  | No valid USB adapter found
          zigbee2mqtt-1 exited with code 1
  - match: "Error while opening serialport '{}'"
    class: device-missing
    object: serial.port
    meaning: The serial port is missing or in use, or access to it is denied.
    fix: Stop other programs that use the adapter (ZHA, deCONZ). Pass the device to the container, and add the device's group with group_add.
    source: Koenkk/zigbee-herdsman src/adapter/deconz/driver/driver.ts @a70284ac
    examples:
      match:
        - |
          zigbee2mqtt-1  | Error while opening serialport 'Error: No such file or directory, cannot open /dev/ttyUSB0'
          zigbee2mqtt-1 exited with code 1
  - match: 'Failed to connect to the adapter'
    class: device-missing
    object: serial.adapter
    meaning: The serial port opens, but the adapter does not respond as the configured type.
    fix: Set the correct serial.adapter (ember, zstack, deconz), and check the baud rate and flow control.
    source: Koenkk/zigbee-herdsman src/adapter/z-stack/adapter/zStackAdapter.ts @a70284ac
    examples:
      match:
        - |
          zigbee2mqtt-1  | Failed to connect to the adapter
          zigbee2mqtt-1 exited with code 1
  - match: 'startup failed - configuration-adapter mismatch - see logs above for more information'
    class: setting-invalid
    object: coordinator_backup.json
    meaning: The configured network key or PAN ID differs from the one stored on the adapter.
    fix: Restore the previous values; a new network means that all devices must be paired again.
    source: Koenkk/zigbee-herdsman src/adapter/z-stack/adapter/manager.ts @a70284ac
    examples:
      match:
        - |
          zigbee2mqtt-1  | startup failed - configuration-adapter mismatch - see logs above for more information
          zigbee2mqtt-1 exited with code 1
  - match: 'MQTT failed to connect, exiting... ({cause})'
    class: connection-refused
    object: mqtt.server
    meaning: The broker does not answer or refuses the login.
    fix: Set mqtt.server to mqtt://mosquitto:1883, with the name of the broker service, and its user and password.
    source: Koenkk/zigbee2mqtt lib/controller.ts @6835cbf5
  - match: 'Not connected to MQTT server!'
    class: connection-refused
    object: mqtt.server
    meaning: The connection to the MQTT broker was lost after startup.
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
    meaning: The adapter was disconnected while Zigbee2MQTT was running.
    fix: 'Use a USB extension cable or a powered hub, and set restart: unless-stopped.'
    source: Koenkk/zigbee2mqtt lib/controller.ts @6835cbf5
    examples:
      match:
        - |
          zigbee2mqtt-1  | Adapter disconnected, stopping
          zigbee2mqtt-1 exited with code 1
  - match: "Using '{}' as data directory"
    role: noise
    meaning: Normal.
