product: frigate
images: [ghcr.io/blakeblackshear/frigate, blakeblackshear/frigate]
refuses:
  - says: '***    Your config file is not valid!'
    class: setting-invalid
    object: config.yml
    means: The configuration is refused; the lines below name line, key and value.
    fix: Correct that key; newer versions then start in safe mode to edit it in the browser.
    source: blakeblackshear/frigate frigate/__main__.py @e3fa70189
  - says: 'No EdgeTPU was detected. If you do not have a Coral device yet, you must configure CPU detectors.'
    class: device-missing
    object: /dev/bus/usb, /dev/apex_0
    means: The Coral is not passed to the container.
    fix: Add the device under devices:, or use a cpu detector.
    source: blakeblackshear/frigate frigate/detectors/plugins/edgetpu_tfl.py @e3fa70189
  - says: 'Incorrect model used with EdgeTPU.'
    class: setting-invalid
    object: model.path
    means: The model is not made for the Coral.
    fix: Use a .tflite model for EdgeTPU.
    source: blakeblackshear/frigate frigate/detectors/plugins/edgetpu_tfl.py @e3fa70189
  - says: 'Unable to connect to MQTT server: MQTT Bad username or password'
    class: wrong-credentials
    object: mqtt.user
    means: The broker refuses the login.
    fix: Set mqtt.user and mqtt.password as in the broker.
    source: blakeblackshear/frigate frigate/comms/mqtt.py @e3fa70189
  - says: 'Unable to connect to MQTT server: {cause}'
    class: connection-refused
    object: mqtt.host
    means: The broker does not answer.
    fix: Use the service name, or set mqtt.enabled to false if there is none.
    source: blakeblackshear/frigate frigate/comms/mqtt.py @e3fa70189
  - says: 'Unable to write to /config to save DB state'
    class: path-not-permitted
    object: /config
    means: The config folder is read-only.
    fix: Mount /config writable.
    source: blakeblackshear/frigate frigate/app.py @e3fa70189
  - says: 'The go2rtc service is not responding to ping, restarting...'
    class: program-bug
    object: go2rtc
    means: The stream server hangs or has a wrong setting.
    fix: Look at the go2rtc lines; check the camera addresses.
    source: blakeblackshear/frigate docker/main/rootfs/etc/s6-overlay/s6-rc.d/go2rtc-healthcheck/run @e3fa70189
harmless:
  - says: 'No TLS certificate found. Generating a self signed certificate...'
    why: Normal.
  - says: 'Auth is enabled, but no users exist.'
    why: The first password is printed below it.
data:
  - {path: /config}
  - {path: /media/frigate}
