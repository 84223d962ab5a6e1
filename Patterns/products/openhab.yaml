product: openhab
images: [openhab/openhab]
refuses:
  - says: "Invalid timezone '{zone}' set in TZ environment variable"
    class: setting-invalid
    object: TZ
    means: The time zone has a wrong name.
    fix: Write it like Europe/Berlin.
    source: openhab/openhab-docker debian/entrypoint @ec3b3489
  - says: 'Serial Error: Port {port} does not exist'
    class: device-missing
    object: '{port}'
    means: The stick is not in the container.
    fix: 'Add devices: with the path below /dev/serial/by-id on the host and {port} in the container.'
    source: openhab/openhab-docker#173
  - says:
      - "cp: cannot create regular file '/openhab/{path}': Permission denied"
      - "cp: cannot create directory '/openhab/{path}': Permission denied"
    class: path-not-permitted
    object: '/openhab'
    means: One of the mounted folders cannot be written.
    fix: Set USER_ID and GROUP_ID to the owner of the folders on the host.
    source: openhab/openhab-docker debian/entrypoint @ec3b3489
harmless:
  - says: '/etc/localtime is mounted.'
    why: It works; TZ is the better way.
  - says: 'Image and userdata versions differ! Starting an upgrade.'
    why: The ordinary start after a new image; a backup is made first.
  - says: 'TZ environment variable is not set. Skipping time zone configuration.'
    why: It uses UTC.
data:
  - {path: /openhab/conf, note: 'uid: USER_ID'}
  - {path: /openhab/userdata, note: 'uid: USER_ID'}
  - {path: /openhab/addons, note: 'uid: USER_ID'}
