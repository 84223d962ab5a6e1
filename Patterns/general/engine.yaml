class: engine
title: Docker reports an error
rules:
  - class: engine
    match:
      - 'error looking up logging plugin {name}'
      - 'all predefined address pools have been fully subnetted'
      - 'could not find an available, non-overlapping IPv4 address pool among the defaults to assign to the network'
      - 'Pool overlaps with other one on this address space'
      - 'network {name} not found'
      - 'Conflict. The container name "{name}" is already in use by container "{}".'
      - 'driver failed programming external connectivity on endpoint {name} ({}): {cause}'
      - 'iptables failed: {}: iptables: No chain/target/match by that name.'
      - 'manifest for {image} not found: manifest unknown'
      - 'No such image: {image}'
      - 'invalid reference format'
      - 'no configuration file provided: not found'
      - 'OCI runtime create failed: {cause}'
      - 'failed to create shim task: {cause}'
      - 'Error grabbing logs: {}'
      - 'error from daemon in stream'
      - 'Error grabbing logs: invalid character ''{c}'' looking for beginning of value'
      - 'While fsync: a directory: Invalid argument'
      - 'EINVAL when opening {path}'
      - 'Operating system error number 22'
      - 'exec user process caused: operation not permitted'
      - 'client is newer than server'
      - 'readlink /var/lib/docker/overlay2{}: no such file or directory'
  - class: engine
    title: The Docker engine does not answer
    match:
      - 'Cannot connect to the Docker daemon at {url}. Is the docker daemon running?'
      - 'failed to connect to the docker API at {url}; check if the path is correct and if the daemon is running'
      - 'open //./pipe/{}: The system cannot find the file specified'
    meaning: The engine is not running, or this client asks at another address.
    fix: Start the engine, on Linux with sudo systemctl start docker, elsewhere by opening Docker Desktop. If it runs, check DOCKER_HOST and docker context ls.
  # A single message of the engine is read as a log, which the table start-failures does not see.
  - class: engine
    match:
      - 'Mounts denied:'
      - 'The path {path} is not shared from the host and is not known to Docker'
    meaning: 'A mounted folder is not shared with the engine'
    fix: 'Add the folder in Docker Desktop under Settings, Resources, File sharing'
  - class: engine
    match:
      - 'error while creating mount source path ''/Users/{}: mkdir {path}: operation not permitted'
      - 'error while creating mount source path ''/host_mnt/Users/{}: mkdir {path}: operation not permitted'
    meaning: 'The privacy settings of macOS keep the engine from a mounted folder'
    fix: 'Give the app of the engine access to the folder in the System Settings of macOS, under Privacy & Security, Files and Folders'
  - class: engine
    match: 'error mounting "{}/docker-desktop-bind-mounts/{}" to rootfs at "{path}": {}no such file or directory'
    meaning: 'The container has lost a mounted file'
    fix: 'Recreate the container, which mounts the file again'
  - role: hint
    class: engine
    match:
      - docker daemon
      - docker.sock
      - address pools
      - address pool
      - declared as external
      - error response from daemon
      - storage driver
      - overlay2
      - containerd
      - pull access denied
      - manifest unknown
      - no such image
      - network not found
      - network has active endpoints
      - conflict. the container name
      - cannot start service
      - failed to create network
      - toomanyrequests
      - 'docker api'
      - 'docker engine'
      - 'docker desktop'
