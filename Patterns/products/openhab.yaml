product: openhab
images: [openhab/openhab]
repository: https://github.com/openhab/openhab-docker
data:
  - {path: /openhab/conf, note: 'uid: USER_ID'}
  - {path: /openhab/userdata, note: 'uid: USER_ID'}
  - {path: /openhab/addons, note: 'uid: USER_ID'}
rules:
  - match: "Invalid timezone '{zone}' set in TZ environment variable"
    class: setting-invalid
    object: TZ
    meaning: The time zone has a wrong name.
    fix: Write it like Europe/Berlin.
    source: openhab/openhab-docker debian/entrypoint @ec3b3489
  - match: 'Serial Error: Port {port} does not exist'
    class: device-missing
    object: '{port}'
    meaning: The serial device is not available in the container.
    fix: 'Add devices: with the path below /dev/serial/by-id on the host and {port} in the container.'
    source: openhab/openhab-docker#173
  - class: path-not-permitted
    match:
      - "cp: cannot create regular file '/openhab/{path}': Permission denied"
      - "cp: cannot create directory '/openhab/{path}': Permission denied"
    object: '/openhab'
    meaning: One of the mounted folders cannot be written.
    fix: Set USER_ID and GROUP_ID to the owner of the folders on the host.
    source: openhab/openhab-docker debian/entrypoint @ec3b3489
  - match: '/etc/localtime is mounted.'
    role: noise
    meaning: It works; TZ is the better way.
  - match: 'Image and userdata versions differ! Starting an upgrade.'
    role: noise
    meaning: Normal after an image update; a backup is made first.
  - match: 'TZ environment variable is not set. Skipping time zone configuration.'
    role: noise
    meaning: It uses UTC.
