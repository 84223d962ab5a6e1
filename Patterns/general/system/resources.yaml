# Kernel limits, locks, devices and file systems.
rules:
  - match:
      - 'ENOSPC: System limit for number of file watchers reached, watch ''{path}'''
      - 'inotify watch limit reached'
      - 'OS file watch limit reached'
    class: limit-reached
    title: The host's limit of file watches is reached
    meaning: All containers share the host's inotify limit. The disk is not full.
    fix: >-
      Run `sudo sysctl -w fs.inotify.max_user_watches=524288` on the host, and save the setting in /etc/sysctl.d.
      Exclude dependency folders from watching.
    examples:
      match:
        - 'Error: ENOSPC: System limit for number of file watchers reached, watch ''/app/src'''

  - match:
      - 'on the number of inotify instances has been reached'
      - 'inotify instance limit reached'
    class: limit-reached
    title: The host's limit of inotify instances is reached
    meaning: All containers that run as the same user share this limit.
    fix: Run `sudo sysctl -w fs.inotify.max_user_instances=1024` on the host, and save the setting in /etc/sysctl.d.
    examples:
      match:
        - 'System.IO.IOException: The configured user limit (128) on the number of inotify instances has been reached.'

  - match: 'Argument list too long'
    class: limit-reached
    title: A command's arguments or environment are too large
    meaning: The kernel limits their total size, and each single value to 128 kB.
    fix: Pass large values as files, and long file lists through xargs.
    examples:
      match:
        - 'OSError: [Errno 7] Argument list too long: ''convert'''

  - match: 'Thread starvation or clock leap detected (housekeeper delta={t}).'
    class: clock
    title: The Java process was paused or the clock jumped
    meaning: The host slept, or the process got no CPU time for a while.
    check: >-
      If the host was asleep, nothing needs to change. Otherwise look for CPU or memory pressure with `docker stats`.
    examples:
      match:
        - 'ERROR HikariPool-1 - Thread starvation or clock leap detected (housekeeper delta=1m2s).'

  - match:
      - 'Already running on PID {} (or pid file ''{path}'' is stale)'
      - 'ERROR: Pidfile ({path}) already exists.'
      - 'httpd (pid {pid}) already running'
      - 'is running as process {pid}. Stop it first'
      - 'Server is already active for display'
    class: data-locked
    title: A pid file from an earlier run blocks the start
    meaning: Process ids repeat in a container, so a leftover pid file appears to name a running process.
    fix: >-
      Check that the program is started only once. Then remove its pid file in the entrypoint, or keep that file on a
      tmpfs.
    examples:
      match:
        - 'httpd (pid 1) already running'

  - match: 'No locks available'
    class: data-locked
    title: The file system does not support locks
    meaning: The data is probably on a network share without a lock service.
    fix: Enable locking on the share, or stop the service and copy its data to a local volume.
    examples:
      match:
        - 'OSError: [Errno 37] No locks available'

  - match: 'Stale file handle'
    class: file-missing
    title: A network mount is no longer valid
    meaning: The folder was replaced or exported again on the file server.
    fix: Mount the share again on the host, and restart the container.
    examples:
      match:
        - 'OSError: [Errno 116] Stale file handle: ''/data/media'''

  - match: 'Too many levels of symbolic links'
    class: file-missing
    title: Symbolic links form a loop
    meaning: >-
      A link points back to itself. Absolute links are resolved inside the container, where their target can differ.
    fix: Follow the path with `namei -l` in the container, and correct the link or mount its real target.
    examples:
      match:
        - 'OSError: [Errno 40] Too many levels of symbolic links: ''/data/current'''

  - match: 'Transport endpoint is not connected'
    class: device-missing
    title: A mount or socket has lost its connection
    meaning: For a path, this means that the FUSE program behind the mount has stopped.
    fix: >-
      If the error names a path, mount it again on the host and restart the container. Otherwise check the log of the
      other side.
    examples:
      match:
        - 'OSError: [Errno 107] Transport endpoint is not connected: ''/media'''

  - match: 'Structure needs cleaning'
    class: data-damaged
    title: The file system is damaged
    meaning: The kernel found inconsistent metadata on the disk.
    fix: >-
      Read `dmesg` on the host, stop the containers, and copy the data to another disk. Then unmount the file system and
      check it with fsck or xfs_repair.
    replaces-data: true
    examples:
      match:
        - 'OSError: [Errno 117] Structure needs cleaning: ''/data/index'''
      no-match:
        - 'Structure needs cleaning: Permission denied'

  - match:
      - 'can''t move {} to {path}: Resource busy'
      - 'can''t move {} to {path}: Device or resource busy'
      - 'cannot rename {path}: Device or resource busy'
      - 'EBUSY: resource busy or locked, rename'
      - 'EBUSY: resource busy or locked, rmdir'
    class: path-not-permitted
    title: A mount point cannot be replaced or removed
    meaning: The path is itself mounted into the container. Its owner and mode are not the problem.
    fix: Mount the parent folder in its place, or make the program write to the path without replacing it.
    examples:
      match:
        - 'Error: EBUSY: resource busy or locked, rmdir ''/app/dist'''

  - match:
      - 'EXDEV: cross-device link not permitted'
      - '[Errno 18] Invalid cross-device link'
    class: path-not-permitted
    title: A file cannot be renamed across mounts
    meaning: Each volume is a separate mount, and renames and hard links work only within one.
    fix: Put both paths on the same volume, or make the code copy the file, as shutil.move does.
    examples:
      match:
        - 'Error: EXDEV: cross-device link not permitted, rename ''/tmp/upload'' -> ''/data/upload'''

  - match: 'UNPROTECTED PRIVATE KEY FILE'
    class: path-not-permitted
    title: Other users can read a private key
    meaning: SSH ignores a key that is not restricted to its owner.
    fix: Run `chmod 600` on the key. If it is mounted from Windows, copy it inside the container first.
    examples:
      match:
        - '@         WARNING: UNPROTECTED PRIVATE KEY FILE!          @'

  - match:
      - '[Errno 13] Permission denied: ''/.cache'
      - '[Errno 13] Permission denied: ''/.local'
      - '[Errno 13] Permission denied: ''/.config'
      - '[Errno 13] Permission denied: ''/nonexistent'
    class: path-not-permitted
    title: The container's user has no home folder
    meaning: The program writes below HOME, which is / or /nonexistent for this user.
    fix: Set HOME to a folder that the user may write to, or create the user with a home folder in the Dockerfile.
    examples:
      match:
        - 'PermissionError: [Errno 13] Permission denied: ''/.cache'''
