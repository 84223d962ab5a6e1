product: clamav
images: [clamav/clamav, clamav/clamav-debian, mailu/clamav]
repository: https://github.com/Cisco-Talos/clamav
data:
  - {path: /var/lib/clamav}
rules:
  - match: 'socket found, clamd started.'
    role: ready
  - class: limit-reached
    match:
      - 'You are on cool-down until after: {time}'
      - 'You are still on cool-down until after: {time}'
    object: '{time}'
    meaning: The signatures were downloaded too often, so the download server refuses for a while.
    fix: Wait until then, and keep /var/lib/clamav in a volume so that the signatures are not downloaded at every start.
    source: Cisco-Talos/clamav libfreshclam/libfreshclam.c @67a02aa2
  - match: 'Failed to create a new freshclam.dat!'
    class: path-not-permitted
    object: /var/lib/clamav
    meaning: The folder of the signatures cannot be written.
    fix: Make the image's clamav user the owner of the mounted folder.
    source: Cisco-Talos/clamav libfreshclam/libfreshclam.c @67a02aa2
    examples:
      match:
        - |
          clamav-1  | Failed to create a new freshclam.dat!
          clamav-1 exited with code 1
  - match: 'Hint: The database directory must be writable for UID {uid} or GID {gid}'
    class: path-not-permitted
    object: /var/lib/clamav
    meaning: The folder of the signatures cannot be written.
    fix: Change the owner of /var/lib/clamav to the user that the container runs as.
    source: Cisco-Talos/clamav freshclam/freshclam.c @67a02aa2
    examples:
      match:
        - |
          clamav-1  | Hint: The database directory must be writable for UID 100 or GID 101
          clamav-1 exited with code 1
  - match: 'Please define server type (local and/or TCP).'
    class: setting-missing
    object: clamd.conf
    meaning: The mounted configuration has neither LocalSocket nor TCPSocket.
    fix: 'Add LocalSocket /tmp/clamd.sock. For other containers add TCPSocket 3310, but do not publish that port: it has no authentication.'
    source: Cisco-Talos/clamav clamd/clamd.c @67a02aa2
  - match: "Can't save PID to file {file}: {cause}"
    class: path-not-permitted
    object: '{file}'
    meaning: The PID file cannot be written.
    fix: Point PidFile to a folder that the user of the container may write, or take it out of the settings.
    source: Cisco-Talos/clamav clamd/clamd.c @67a02aa2
  - match: 'Socket for clamd not found yet, retrying'
    role: noise
    meaning: Loading the signatures takes up to some minutes.
