# Start scripts that cannot prepare their folders.
rules:
  - match: 'chown: changing ownership of ''{path}'': Operation not permitted'
    class: path-not-permitted
    title: The start script cannot change the owner of {path}
    meaning: >-
      The container does not run as root or lacks the CHOWN capability, or the file system does not allow it, as on a
      network share.
    fix: >-
      On the host, make the container's user the owner of the mounted folder, and set user: to that uid. If the folder
      is on a share, stop the service and copy its data into a named volume.
    examples:
      match:
        - |
          app-1  | chown: changing ownership of '/data': Operation not permitted
          app-1 exited with code 1

  - match:
      - 'mkdir: cannot create directory ''{path}'': Permission denied'
      - 'mkdir: can''t create directory {path}: Permission denied'
    class: path-not-permitted
    title: The container's user cannot create a folder
    meaning: The parent folder belongs to another user. Docker creates a missing host folder with root as its owner.
    fix: >-
      If the folder is mounted, make the container's user its owner with chown on the host. Otherwise create it and set
      its owner in the Dockerfile, before USER.
    examples:
      match:
        - |
          app-1  | mkdir: cannot create directory '/data/cache': Permission denied
          app-1 exited with code 1
        - |
          app-1  | mkdir: can't create directory '/data/cache': Permission denied
          app-1 exited with code 1
