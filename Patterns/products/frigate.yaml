product: frigate
images: [ghcr.io/blakeblackshear/frigate, blakeblackshear/frigate]
repository: https://github.com/blakeblackshear/frigate
data:
  - {path: /config}
  - {path: /media/frigate}
rules:
  - match: '***    Your config file is not valid!'
    class: setting-invalid
    object: config.yml
    meaning: The configuration is refused; the lines below name line, key and value.
    fix: Correct that key; newer versions then start in safe mode to edit it in the browser.
    source: blakeblackshear/frigate frigate/__main__.py @e3fa70189
  - match: 'No EdgeTPU was detected. If you do not have a Coral device yet, you must configure CPU detectors.'
    class: device-missing
    object: /dev/bus/usb, /dev/apex_0
    meaning: The Coral is not passed to the container.
    fix: Add the device under devices:, or use a cpu detector.
    source: blakeblackshear/frigate frigate/detectors/plugins/edgetpu_tfl.py @e3fa70189
  - match: 'Incorrect model used with EdgeTPU.'
    class: setting-invalid
    object: model.path
    meaning: The model is not made for the Coral.
    fix: Use a .tflite model for EdgeTPU.
    source: blakeblackshear/frigate frigate/detectors/plugins/edgetpu_tfl.py @e3fa70189
  - match: 'Unable to connect to MQTT server: MQTT Bad username or password'
    class: wrong-credentials
    object: mqtt.user
    meaning: The broker refuses the login.
    fix: Set mqtt.user and mqtt.password as in the broker.
    source: blakeblackshear/frigate frigate/comms/mqtt.py @e3fa70189
  - match: 'Unable to connect to MQTT server: {cause}'
    class: connection-refused
    object: mqtt.host
    meaning: The broker does not answer.
    fix: Use the service name, or set mqtt.enabled to false if there is none.
    source: blakeblackshear/frigate frigate/comms/mqtt.py @e3fa70189
  - match: 'Unable to write to /config to save DB state'
    class: path-not-permitted
    object: /config
    meaning: The config folder is read-only.
    fix: Mount /config writable.
    source: blakeblackshear/frigate frigate/app.py @e3fa70189
  - match: 'The go2rtc service is not responding to ping, restarting...'
    class: program-bug
    object: go2rtc
    meaning: The stream server hangs or has a wrong setting.
    fix: Look at the go2rtc lines; check the camera addresses.
    source: blakeblackshear/frigate docker/main/rootfs/etc/s6-overlay/s6-rc.d/go2rtc-healthcheck/run @e3fa70189
  - match: 'No TLS certificate found. Generating a self signed certificate...'
    role: noise
    meaning: Normal.
  - match: 'Auth is enabled, but no users exist.'
    role: noise
    meaning: The first password is printed below it.
