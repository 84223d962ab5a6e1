product: linuxserver
images: ['lscr.io/linuxserver/{app}', 'ghcr.io/linuxserver/{app}', 'linuxserver/{app}']
data:
  - {path: /config, uid: 911, note: PUID changes the owner}
rules:
  - match: "/run belongs to uid {} instead of {}, has insecure and/or unworkable permissions, and we're lacking the privileges to fix it."
    class: path-not-permitted
    object: 'user:'
    meaning: The container was started as a non-root user, and s6 cannot prepare /run.
    fix: >-
      If the image's README supports a non-root user, mount a tmpfs at /run with the options exec, uid and gid for that
      user. Otherwise decide whether to remove user: and set PUID and PGID: that runs the start scripts as root.
    source: just-containers/s6-overlay layout/rootfs-overlay/package/admin/s6-overlay-@VERSION@/libexec/preinit
    examples:
      match:
        - |
          linuxserver-1  | s6-overlay-suexec: fatal: /run belongs to uid 0 instead of 1000, has insecure and/or unworkable permissions, and we're lacking the privileges to fix it.
          linuxserver-1 exited with code 1
  - match: 'your container manager pre-mounts run with the incorrect noexec option, which s6-overlay cannot work with; expect /init to crash soon.'
    class: path-not-permitted
    object: /run
    meaning: /run is mounted without execute permission.
    fix: 'Add tmpfs: /run:exec (and mode 0755) to the service.'
    source: just-containers/s6-overlay layout/rootfs-overlay/package/admin/s6-overlay-@VERSION@/libexec/preinit
  - match: '/run is missing or not a directory'
    class: file-missing
    object: /run
    meaning: With a read-only root file system the folder /run must be mounted.
    fix: 'Mount a tmpfs at /run, with the option exec.'
    source: just-containers/s6-overlay layout/rootfs-overlay/package/admin/s6-overlay-@VERSION@/libexec/preinit
    examples:
      match:
        - 'ERROR /run is missing or not a directory'
  - match: 'wrong permissions on /run for a gid 0 setup'
    class: path-not-permitted
    object: /run
    meaning: The user has group 0, but the group may not write to /run.
    fix: 'Mount a tmpfs at /run that the group may write to.'
    source: just-containers/s6-overlay layout/rootfs-overlay/package/admin/s6-overlay-@VERSION@/libexec/preinit
    examples:
      match:
        - 'ERROR wrong permissions on /run for a gid 0 setup'
  - match: 's6-overlay-suexec: fatal: can only run as pid 1'
    class: start-command-broken
    any-program: true
    object: 'init: true'
    meaning: Another init process is running as PID 1.
    fix: 'Remove init: true, pid: host and any entrypoint of your own from the service.'
    source: just-containers/s6-overlay-helpers src/s6-overlay-suexec/s6-overlay-suexec.c @8b791ec
  - match: '[migrations] {name}: failed with exit code {}, contact support'
    class: data-version
    object: '{name}'
    meaning: A one-time migration of the config volume failed, which aborts startup.
    fix: Stop the container and copy /config, check that PUID may write there, and start again.
    source: linuxserver/docker-baseimage-alpine root/etc/s6-overlay/s6-rc.d/init-migrations/run @3.22-0e27f78e-ls12
    examples:
      match:
        - |
          linuxserver-1  | [migrations] 01-nginx-site-confs-default: failed with exit code 1, contact support
          linuxserver-1 exited with code 1
  - match: '[env-init] cannot find secret in {variable}'
    class: file-missing
    object: '{variable}'
    meaning: A FILE__ variable names a file that is not in the container.
    fix: Mount the secret at that path.
    source: linuxserver/docker-baseimage-alpine root/etc/s6-overlay/s6-rc.d/init-envfile/run @3.22-0e27f78e-ls12
  - match: 'contains a trailing newline and may not work as expected'
    class: setting-invalid
    meaning: The secret file ends with a line break, which becomes part of the password.
    fix: Write the file without a line break at its end.
    source: linuxserver/docker-baseimage-alpine root/etc/s6-overlay/s6-rc.d/init-envfile/run @3.22-0e27f78e-ls12
  - match: '**** The device {device} does not have group read/write permissions, attempting to fix inside the container. ****'
    class: device-missing
    object: '{device}'
    meaning: On the host, the group that owns the GPU or other device lacks permission to use it.
    fix: Give the group read and write permission to the device on the host if transcoding fails.
    source: linuxserver/docker-baseimage-alpine root/etc/s6-overlay/s6-rc.d/init-device-perms/run @3.22-0e27f78e-ls12
  - match: '[migrations] no migrations found'
    role: noise
    meaning: Normal.
  - match: '/var/run is not a symlink to /run, fixing it'
    role: noise
    meaning: This is fixed automatically.
  - match: '**** permissions for {} are good ****'
    role: noise
    meaning: A success message that looks like a warning.
