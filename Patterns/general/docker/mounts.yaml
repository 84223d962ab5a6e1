# Bind mounts and volumes.
reported-by: docker
rules:
  - match:
      - 'trying to mount a directory onto a file'
      - 'error mounting {}not a directory'
      - 'cannot mount volume over existing file'
      - 'from daemon: source {} is not directory'
    class: engine
    title: A mount puts a directory on a file, or the reverse
    meaning: If the host file of a bind mount does not exist, Docker creates an empty directory in its place.
    fix: >-
      Check the host path with `ls -ld`. If it is an empty directory, remove it with `rmdir` and create the file there, or
      correct the path. Mount a file on a file name, and a directory on a directory.
    examples:
      match:
        - 'docker: Error response from daemon: failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error mounting "/srv/nginx.conf" to rootfs at "/etc/nginx/nginx.conf": not a directory: unknown: Are you trying to mount a directory onto a file (or vice-versa)?'

  - match:
      - 'bind source path does not exist: {path}'
      - '^Error: statfs {path}: no such file or directory'
    class: file-missing
    title: The host has no {path} to mount
    meaning: The source of this mount must already exist on the daemon's host.
    fix: Correct the source path, or create {path}. If it is on another disk, mount that disk first.
    examples:
      match:
        - 'docker: Error response from daemon: invalid mount config for type "bind": bind source path does not exist: /srv/data'

  - match:
      - 'Mounts denied:'
      - 'is not shared from {} and is not known to Docker'
      - 'Drive has not been shared'
      - 'user declined directory sharing'
    class: engine
    title: A mounted folder is not shared with the engine
    meaning: Docker Desktop can mount only the folders that it shares with its virtual machine.
    fix: Add the folder in Docker Desktop under Settings, Resources, File sharing.
    examples:
      match:
        - 'docker: Error response from daemon: Mounts denied: The path /opt/data is not shared from the host and is not known to Docker.'

  - match:
      - "error while creating mount source path '/host_mnt/Users/{}: mkdir {}: operation not permitted"
      - "error while creating mount source path '/Users/{}: mkdir {}: operation not permitted"
    class: engine
    title: macOS denies Docker access to a mounted folder
    meaning: The privacy settings of macOS protect folders such as Documents and Desktop.
    fix: >-
      Give the app of the engine access to the folder in the System Settings of macOS, under Privacy & Security, Files and
      Folders.
    examples:
      match:
        - "Error response from daemon: error while creating mount source path '/host_mnt/Users/user/Documents/shop': mkdir /host_mnt/Users/user/Documents: operation not permitted"

  - match: 'error mounting "{}/docker-desktop-bind-mounts/{}" to rootfs at {}no such file or directory'
    class: engine
    title: Docker Desktop has lost a file that it mounts from WSL
    meaning: The file was replaced, or WSL was restarted, after the container was created.
    fix: Recreate the container, which mounts the file again.
    examples:
      match:
        - 'docker: Error response from daemon: failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error mounting "/run/desktop/mnt/host/wsl/docker-desktop-bind-mounts/Ubuntu/4f1c" to rootfs at "/etc/app.conf": no such file or directory'

  - match: 'error while creating mount source path {}: read-only file system'
    class: path-not-permitted
    title: The daemon sees the mount source as read-only
    meaning: >-
      Docker from Snap cannot write to most folders outside your home folder. Some hosts also have a read-only root file
      system.
    fix: >-
      Move the folder below your home folder, or copy its files into a named volume. `snap list docker` shows whether
      Docker is a Snap.
    examples:
      match:
        - "Error response from daemon: error while creating mount source path '/opt/shop': mkdir /opt/shop: read-only file system"

  - match: 'error while creating mount source path {}: permission denied'
    class: path-not-permitted
    title: The daemon may not create the mount source
    meaning: The daemon is rootless, or the folder is on a network share that does not trust root.
    fix: Create the folder yourself, and check that the daemon's user can enter its parent folders. Or move it to a local disk.
    examples:
      match:
        - "Error response from daemon: error while creating mount source path '/mnt/share/shop': mkdir /mnt/share/shop: permission denied"

  - match: 'error while creating mount source path {}: file exists'
    class: engine
    title: The mount source is on a stale mount
    meaning: A drive or share was disconnected, or the path is a broken link.
    fix: Reconnect the drive or correct the link, then restart Docker or Docker Desktop.
    examples:
      match:
        - "Error response from daemon: error while creating mount source path '/mnt/d/shop': mkdir /mnt/d: file exists"

  - match: "invalid mount path: '{}' mount path must be absolute"
    class: setting-invalid
    title: The mount target is not an absolute path
    meaning: The part after the colon is a path inside the container.
    fix: Write the target as an absolute path that begins with a slash, as in ./data:/app/data.
    examples:
      match:
        - 'docker: Error response from daemon: invalid volume specification: ''data:app'': invalid mount config for type "volume": invalid mount path: ''app'' mount path must be absolute'

  - match:
      - 'invalid volume specification'
      - 'invalid spec: {}too many colons'
      - 'from daemon: invalid mode:'
      - 'invalid mount config for type "{}": field'
      - 'Cannot create container for service {}: invalid mode:'
    class: setting-invalid
    title: A mount is not written correctly
    meaning: A mount has the form SOURCE:TARGET or SOURCE:TARGET:MODE. A drive letter or an empty variable can break it.
    fix: >-
      Write it as "/host/path:/container/path" in quotes, with a target other than /, and add :ro to make it read-only.
      In WSL, write a Windows path as /mnt/c/path.
    examples:
      match:
        - "docker: Error response from daemon: invalid volume specification: ':/data'"
        - 'ERROR: for web  Cannot create container for service web: invalid mode: readonly'

  - match: 'invalid spec: {}: empty section between colons'
    class: setting-missing
    title: One side of a mount is empty
    meaning: A variable in the mount is probably not set. sudo and PowerShell do not pass PWD on.
    fix: Set the variable in .env or the shell, or write the path itself, as in ./data:/data.
    examples:
      match:
        - 'invalid spec: :/data: empty section between colons'

  - match:
      - 'includes invalid characters for a local volume name'
      - 'volume name is too short, names should be'
    class: setting-invalid
    title: Docker reads the host path as a volume name
    meaning: The source is a relative path, or the shell did not expand a variable in it.
    fix: 'Use an absolute path: "$(pwd)/data" in a Unix shell, "${PWD}/data" in PowerShell, or "%cd%/data" in cmd.'
    examples:
      match:
        - 'docker: Error response from daemon: create data/db: "data/db" includes invalid characters for a local volume name, only "[a-zA-Z0-9][a-zA-Z0-9_.-]" are allowed.'

  - match:
      - 'Duplicate mount point: {path}'
      - 'target {path:path} already mounted as'
    class: setting-invalid
    title: Two mounts have the target {path}
    meaning: Each path in a container can have only one mount.
    fix: Keep the mount that holds your data, and give the other one a different target.
    examples:
      match:
        - 'docker: Error response from daemon: Duplicate mount point: /data'

  - match: 'remove {name}: volume is in use'
    class: engine
    title: A container still uses the volume {name}
    meaning: Docker protects a volume while any container refers to it, even a stopped one.
    check: >-
      List those containers with `docker ps -a --filter volume={name}`. Remove them only if neither they nor the data are
      still needed.
    examples:
      match:
        - 'Error response from daemon: remove shop_data: volume is in use - [4f1c2d]'

  - match: 'get {name:host}: no such volume'
    class: engine
    title: The volume {name} does not exist
    meaning: Compose puts the project name before the names of its volumes.
    fix: Take the full name from `docker volume ls`.
    examples:
      match:
        - 'Error response from daemon: get data: no such volume'

  - match: 'failed to mount local volume: {}: no such file or directory'
    class: file-missing
    title: The folder behind a volume does not exist
    meaning: >-
      The volume's device option names a path that Docker does not create. A volume keeps the options that it was created
      with.
    fix: See the path with `docker volume inspect VOLUME`, and create that folder or mount its disk.
    examples:
      match:
        - 'Error response from daemon: failed to mount local volume: mount /srv/data:/var/lib/docker/volumes/data/_data, flags: 0x1000: no such file or directory'

  - match: 'failed to mount local volume'
    class: engine
    title: Docker cannot mount the share behind a volume
    meaning: The NFS or CIFS server is unreachable, refuses this host, or does not accept the mount options.
    check: >-
      Mount the share by hand on the host, with the options from `docker volume inspect VOLUME`. If that fails too, check the
      server's exports and the credentials, and install nfs-common or cifs-utils.
    examples:
      match:
        - 'Error response from daemon: failed to mount local volume: mount :/export:/var/lib/docker/volumes/data/_data, data: addr=192.0.2.7: permission denied'

  - match: 'error looking up volume plugin {name}: '
    class: engine
    title: The volume driver {name} is not installed
    meaning: Every driver except local is a plugin.
    fix: Install or enable the plugin (see `docker plugin ls`). For NFS and CIFS, use the driver local with driver options.
    examples:
      match:
        - 'Error response from daemon: create data: error looking up volume plugin nfs: plugin "nfs" not found'

  - match: 'error mounting {} to rootfs at {}: read-only file system'
    class: path-not-permitted
    title: A mount point cannot be created inside a read-only mount
    meaning: The target is inside another mount, which is read-only and does not contain it.
    fix: Create the empty folder or file in the host folder of the outer mount.
    examples:
      match:
        - 'docker: Error response from daemon: failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error mounting "/srv/cache" to rootfs at "/app/cache": mkdir /app/cache: read-only file system'

  - match: 'failed to copy file info for {}: failed to chown'
    class: path-not-permitted
    title: Docker cannot set the owner of a new volume
    meaning: Docker fills an empty volume from the image, but the network share does not let root change owners.
    fix: Add the option nocopy to the mount, and set the folder's owner on the server.
    examples:
      match:
        - 'Error response from daemon: failed to copy file info for /var/lib/docker/volumes/data/_data: failed to chown /var/lib/docker/volumes/data/_data: operation not permitted'

  - match: 'is mounted on {path} but it is not a shared'
    class: engine
    title: The mount source does not support propagation
    meaning: The options rshared and rslave need a shared mount on the host.
    fix: Remove the propagation option from the mount, or run `sudo mount --make-rshared {path}` on a Linux host.
    examples:
      match:
        - 'Error response from daemon: path / is mounted on / but it is not a shared or slave mount'

  - match:
      - 'exec: "C:/Program Files/Git/{}": stat {}: no such file or directory'
      - "the working directory 'C:/Program Files/Git/{}' is invalid, it needs to be an absolute path"
      - 'mount destination \Program Files\Git'
      - 'from daemon: invalid mode: \Program Files\Git'
    class: setting-invalid
    title: Git Bash has rewritten a path of the container
    meaning: Git Bash turns arguments that begin with a slash into Windows paths.
    fix: Put MSYS_NO_PATHCONV=1 before the command, or begin the path with two slashes.
    source: docker/docs content/manuals/desktop/troubleshoot-and-support/troubleshoot/topics.md @00ba4d32
    examples:
      match:
        - 'docker: Error response from daemon: failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "C:/Program Files/Git/usr/bin/bash": stat C:/Program Files/Git/usr/bin/bash: no such file or directory'

  - match: 'cannot be mapped. Only directories can be mapped on this platform'
    class: setting-invalid
    title: A Windows container cannot mount a single file
    meaning: Windows containers support only folders and named pipes as mounts.
    fix: 'Mount the folder that contains the file. For a named pipe, use the long volume syntax with type: npipe.'
    source: https://github.com/Sitecore/docker-examples pull request 50
    examples:
      match:
        - 'Error response from daemon: Unrecognised volume spec: file ''c:\app.json'' cannot be mapped. Only directories can be mapped on this platform'
