# The daemon does not start, or cannot use its storage.
reported-by: docker
rules:
  - match:
      - 'Job for docker.service failed'
      - 'Failed to start {}Docker Application Container Engine'
    class: engine
    title: The Docker service failed to start
    meaning: systemd reports only the failure. The reason is in the daemon's log.
    check: >-
      Read `sudo journalctl -u docker -n 50 --no-pager`. If you changed /etc/docker/daemon.json, test it with `sudo dockerd
      --validate`.
    examples:
      match:
        - 'Job for docker.service failed because the control process exited with error code.'

  - match: 'Unit docker.service not found'
    class: engine
    title: This host has no Docker service
    meaning: Only the client is installed, or Docker comes from Snap or Docker Desktop.
    fix: Install Docker Engine. With Snap, run `sudo snap start docker`; with Docker Desktop, open the application.
    examples:
      match:
        - 'Failed to start docker.service: Unit docker.service not found.'

  - match: 'unable to configure the Docker daemon with file {path:path}: '
    unless: ['specified both as a flag']
    class: setting-invalid
    title: The daemon's configuration file is invalid
    meaning: The file must be strict JSON with known keys, without comments or trailing commas.
    fix: Correct {path} until `sudo dockerd --validate` accepts it, then start Docker.
    examples:
      match:
        - "unable to configure the Docker daemon with file /etc/docker/daemon.json: invalid character '}' looking for beginning of object key string"

  - match: 'directives are specified both as a flag and in the configuration file'
    class: setting-invalid
    title: A daemon option is set twice
    meaning: The systemd unit passes a flag, usually -H, that daemon.json also sets.
    fix: Remove the key from daemon.json, or override ExecStart without the flag by running `sudo systemctl edit docker`.
    source: docker/docs content/manuals/engine/daemon/troubleshoot.md @135870fc
    examples:
      match:
        - 'unable to configure the Docker daemon with file /etc/docker/daemon.json: the following directives are specified both as a flag and in the configuration file: hosts'

  - match: 'Error initializing network controller'
    class: kernel-setting
    title: The daemon cannot set up its network
    meaning: The daemon cannot create its bridge or its iptables rules.
    check: >-
      Run `sudo iptables -t nat -L`. If it fails after a kernel update, reboot. If the kernel lacks nftables, select
      iptables-legacy with `sudo update-alternatives --config iptables`.
    examples:
      match:
        - 'failed to start daemon: Error initializing network controller: error obtaining controller instance: failed to create NAT chain DOCKER'

  - match: 'error initializing graphdriver'
    class: engine
    title: The daemon cannot use its storage driver
    meaning: The kernel or the file system of the data folder does not support the driver.
    check: >-
      Run `sudo modprobe overlay` and `df -T /var/lib/docker`. Reboot if the module is missing after a kernel update.
      Otherwise set storage-driver in daemon.json to the former driver: another one hides the existing images and
      containers. Keep /var/lib/docker, which holds your volumes.
    examples:
      match:
        - 'failed to start daemon: error initializing graphdriver: driver not supported'

  - match:
      - 'failed to register layer: {}no space left on device'
      - 'from daemon: {}no space left on device'
      - '/var/lib/docker/{}no space left on device'
      - '/var/lib/{}containerd{}no space left on device'
      - 'failed to solve: {}no space left on device'
      - 'failed to copy{}: no space left on device'
      - 'failed to extract layer {}no space left on device'
      - 'Error processing tar file{}no space left on device'
    class: disk-full
    title: Docker has run out of disk space
    meaning: The disk that holds images and the build cache is full.
    fix: >-
      See what uses the space with `docker system df`, then run `docker builder prune` and `docker image prune`, which keep
      your data. In Docker Desktop, you can also raise the disk limit under Settings, Resources.
    examples:
      match:
        - 'failed to register layer: write /usr/lib/libLLVM.so: no space left on device'
        - 'Error response from daemon: mkdir /srv/docker/overlay2/4f1c-init: no space left on device'

  - match:
      - 'readlink /var/lib/docker/overlay2{}: no such file or directory'
      - 'error creating overlay mount to {}no such file or directory'
      - 'from daemon: {}layer does not exist'
      - 'from daemon: {}/var/lib/docker/overlay2/{}no such file or directory'
    unless: ['OCI runtime']
    class: engine
    title: A layer in Docker's storage is missing
    meaning: A crash, a full disk or a manual cleanup removed files of an image or a container.
    fix: >-
      Restart Docker. If the error remains, recreate the container, which keeps only the data in its mounts. If that
      fails too, remove its image and pull or build it again. Do not delete files in /var/lib/docker by hand.
    examples:
      match:
        - 'Error response from daemon: readlink /var/lib/docker/overlay2/l/5YQ2: no such file or directory'

  - match:
      - 'error creating overlay mount to {}: invalid argument'
      - 'failed to mount {}fstype: overlay{}invalid argument'
    class: engine
    title: Docker cannot mount an overlay file system
    meaning: Docker's data folder is on a file system that cannot hold overlays, such as NFS or another overlay.
    fix: >-
      Stop Docker, copy its data folder to ext4 or XFS, and set data-root in daemon.json. For Docker inside a container, mount
      a volume at /var/lib/docker.
    examples:
      match:
        - 'docker: Error response from daemon: error creating overlay mount to /var/lib/docker/overlay2/4f1c/merged: invalid argument'

  - match:
      - 'from daemon: {}/var/lib/{}: input/output error'
      - 'write /var/lib/docker/{}: read-only file system'
      - 'write /var/lib/docker/{}: input/output error'
    class: engine
    title: Docker cannot write to its disk
    meaning: The disk has failed, or the host has no room for the disk image of Docker Desktop.
    check: >-
      Check the host's free space with `df -h`, and look for disk errors in `sudo dmesg`. If the disk is full, free some space
      and restart Docker.
    examples:
      match:
        - 'Error response from daemon: write /var/lib/docker/tmp/x: input/output error'

  - match:
      - 'containerd.sock: connect: connection refused'
      - 'failed to create TTRPC connection: unsupported protocol'
      - 'failed to start shim: {}unsupported shim version'
    class: engine
    title: The daemon has lost its connection to containerd
    meaning: containerd has stopped, or was upgraded without a restart.
    fix: Run `sudo systemctl restart containerd docker`. This interrupts running containers.
    examples:
      match:
        - 'Error response from daemon: connection error: dial unix /run/containerd/containerd.sock: connect: connection refused'

  - match: 'Error grabbing logs: invalid character'
    class: engine
    title: The log file of the container is damaged
    meaning: A crash or a truncation left invalid bytes in the JSON log.
    fix: >-
      Read the lines after the damage with `docker logs --tail 100 CONTAINER`. Rotate logs with the max-size option instead of
      truncating the file.
    examples:
      match:
        - 'error from daemon in stream: Error grabbing logs: invalid character ''\x00'' looking for beginning of value'

  - match: 'configured logging driver does not support reading'
    class: engine
    title: The logging driver keeps no readable log
    meaning: The container's output is discarded, or is sent only to another system.
    fix: Read the log at the driver's destination, or set the logging driver to local or json-file and recreate the container.
    examples:
      match:
        - 'Error response from daemon: configured logging driver does not support reading'

  - match: 'error looking up logging plugin {name}: '
    class: engine
    title: The logging driver {name} is not installed
    meaning: The name is neither a built-in driver nor an enabled plugin.
    fix: Install or enable the plugin (see `docker plugin ls`), or use the logging driver local.
    examples:
      match:
        - 'docker: Error response from daemon: error looking up logging plugin loki: plugin "loki" not found'

  - match: 'failed to initialize logging driver'
    class: engine
    title: The logging driver cannot reach its destination
    meaning: The daemon connects to the log collector from the host, before the container starts.
    fix: >-
      Start the collector first, and use an address that the host can reach, not a service name. For Fluentd, set the option
      fluentd-async to true.
    examples:
      match:
        - 'docker: Error response from daemon: failed to create task for container: failed to initialize logging driver: dial tcp 127.0.0.1:24224: connect: connection refused'

  - match: "unknown log opt '{name}' for {} log driver"
    class: setting-invalid
    title: The logging driver has no option {name}
    meaning: Each logging driver has its own options.
    fix: Check the spelling of the logging option {name}, and select the logging driver that has this option.
    examples:
      match:
        - "docker: Error response from daemon: unknown log opt 'max-size' for journald log driver"

  - match:
      - 'failed to register layer: {}lchown {}: invalid argument'
      - 'No subuid ranges found for user'
      - 'potentially insufficient UIDs or GIDs available in user namespace'
    class: engine
    title: The user has too few subordinate IDs
    meaning: A rootless engine must map the owner of every file in the image to a subordinate ID.
    fix: >-
      Give the user a range of at least 65536 IDs in /etc/subuid and /etc/subgid, and restart the engine. With Podman, run
      `podman system migrate`.
    source: docker/docs content/manuals/engine/security/rootless/troubleshoot.md @087fe1ff
    examples:
      match:
        - 'failed to register layer: lchown /etc/shadow: invalid argument'

  - match: 'This node is not a swarm manager'
    class: engine
    title: This node is not a swarm manager
    meaning: Stacks, services, swarm secrets and overlay networks need swarm mode.
    fix: >-
      Run the command on a manager, or create a swarm with `docker swarm init`. On a single host, you can use `docker compose
      up` with a bridge network instead.
    examples:
      match:
        - 'Error response from daemon: This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.'

  - match: 'The swarm does not have a leader'
    class: engine
    title: The swarm has lost its quorum
    meaning: More than half of the managers must be online.
    fix: Bring the missing managers back, and check that they reach each other on TCP port 2377.
    examples:
      match:
        - 'Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a leader.'
