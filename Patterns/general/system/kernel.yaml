# Capabilities, system calls and kernel settings that a program needs.
rules:
  - match: 'max file descriptors [{}] for elasticsearch process is too low, increase to at least [{m}]'
    class: kernel-setting
    title: The container's limit of open files is too low
    meaning: Elasticsearch checks this limit at start-up.
    fix: Set nofile to {m} under ulimits of the service.
    examples:
      match:
        - 'ERROR: max file descriptors [4096] for elasticsearch process is too low, increase to at least [65535]'

  - match: 'unable to allocate file descriptor table - out of memory'
    class: kernel-setting
    title: The container's limit of open files is too high
    meaning: Older programs allocate memory for every possible file, and some hosts allow a billion.
    fix: Set nofile to 65536 under ulimits of the service, or pass `--ulimit nofile=65536`.
    examples:
      match:
        - 'library initialization failed - unable to allocate file descriptor table - out of memory'

  - match:
      - 'setrlimit failed'
      - 'unable to set rlimit'
      - 'cannot modify limit: Operation not permitted'
      - 'error setting limit (Operation not permitted)'
    class: kernel-setting
    title: The program may not raise its own limits
    meaning: A process in a container cannot exceed the hard limits that it was started with.
    fix: Set the limit that it needs, such as nofile or memlock, under ulimits of the service.
    examples:
      match:
        - '/start.sh: line 3: ulimit: open files: cannot modify limit: Operation not permitted'

  - match:
      - 'listen tcp {address}: bind: permission denied'
      - 'listen udp {address}: bind: permission denied'
      - 'could not bind to address {address}: Permission denied'
      - 'listen EACCES: permission denied {address}'
      - 'unable to bind to port {port}: permission denied'
      - '(13)Permission denied: {}make_sock'
    unless: ['from daemon', 'userland proxy', 'rootless']
    class: kernel-setting
    title: The program may not listen on a port below 1024
    meaning: Low ports can be reserved for root, for example with host networking or Podman.
    fix: >-
      Let the program listen on a port such as 8080, and publish it as 80:8080. If the address in the message is not a
      port, correct that setting.
    examples:
      match:
        - 'Error: listen EACCES: permission denied 0.0.0.0:80'

  - match:
      - 'Address family not supported by protocol'
      - 'EAFNOSUPPORT'
    class: kernel-setting
    title: The container has no IPv6
    meaning: The program opens an IPv6 socket, but the host's kernel has IPv6 turned off.
    fix: Let it listen on 0.0.0.0 in place of [::], or enable IPv6 on the host.
    examples:
      match:
        - 'OSError: [Errno 97] Address family not supported by protocol'

  - match:
      - 'thread: Operation not permitted'
      - 'pthread_create failed: Operation not permitted'
      - 'pthread_create failed (EPERM)'
      - 'No monotonic clock was available'
      - 'can''t initialize time'
      - 'cannot read realtime clock: Operation not permitted'
      - 'clock_gettime{}Operation not permitted'
    class: kernel-setting
    title: The container runtime blocks a system call of this image
    meaning: Newer images use system calls such as clone3, which old versions of Docker and libseccomp reject.
    fix: >-
      Upgrade Docker Engine (to 20.10.10 at least), runc and libseccomp on the host. Until then, use an image of an
      older distribution release.
    examples:
      match:
        - 'runtime/cgo: pthread_create failed: Operation not permitted'

  - match:
      - 'uv_thread_create'
      - 'getaddrinfo() thread failed to start'
    class: kernel-setting
    title: The program cannot start a thread
    meaning: Either the container has reached its process limit, or an old Docker Engine blocks the system call clone3.
    check: >-
      If `docker version` shows an engine older than 20.10.10, upgrade it. Otherwise compare PIDS in `docker stats` with
      pids_limit.
    examples:
      match:
        - 'curl: (6) getaddrinfo() thread failed to start'

  - match:
      - 'RTNETLINK answers: Operation not permitted'
      - 'Unable to access interface: Operation not permitted'
      - 'Permission denied (you must be root)'
      - 'TUNSETIFF{}Operation not permitted'
    class: kernel-setting
    title: The container may not configure its network
    meaning: Changing interfaces, routes or firewall rules needs a capability that containers do not have by default.
    fix: >-
      A service such as a VPN cannot work without this capability. Decide whether to add NET_ADMIN to cap_add: that lets
      the container reconfigure its network, which is the host's in host mode.
    examples:
      match:
        - 'RTNETLINK answers: Operation not permitted'

  - match:
      - 'RTNETLINK answers: Operation not supported'
      - 'Table does not exist (do you need to insmod?)'
      - 'Failed to initialize nft: Protocol not supported'
      - 'Module {name} not found in directory /lib/modules'
    class: kernel-setting
    title: The host's kernel lacks a module
    meaning: Containers use the kernel of the host and its modules.
    fix: >-
      Load the module on the host with `sudo modprobe`, such as iptable_nat or wireguard. For iptables, use the same
      backend (nft or legacy) as the host.
    examples:
      match:
        - 'modprobe: FATAL: Module ip_tables not found in directory /lib/modules/6.8.0'

  - match:
      - 'sysctl: permission denied on key {name}'
      - 'sysctl: setting key {name}: Read-only file system'
      - 'open /proc/sys/{path}: read-only file system'
    class: kernel-setting
    title: A kernel setting cannot be changed from inside the container
    meaning: Docker mounts /proc/sys read-only.
    fix: >-
      Put a net.* setting under sysctls of the service, and set others, such as vm.*, on the host. Then remove the
      command from the start script.
    examples:
      match:
        - 'sysctl: setting key "net.ipv4.ip_forward": Read-only file system'

  - match:
      - 'Could not setup Async I/O'
      - 'Could not setup Async I/O: Resource temporarily unavailable'
    class: kernel-setting
    title: The host's limit for asynchronous I/O is reached
    meaning: All containers share fs.aio-max-nr.
    fix: Run `sudo sysctl -w fs.aio-max-nr=1048576` on the host, and save the setting in /etc/sysctl.d.
    examples:
      match:
        - 'ERROR Could not setup Async I/O: Resource temporarily unavailable'

  - match: 'mount: {}permission denied'
    unless: ['from daemon', 'are you root']
    class: kernel-setting
    title: The container may not mount a file system
    meaning: Containers do not have that privilege by default.
    fix: Mount it on the host or as a Docker volume, and add it to the volumes of the service.
    examples:
      match:
        - 'mount: /mnt/share: permission denied.'

  - match:
      - 'Failed to move to new namespace'
      - 'No usable sandbox'
      - 'No permissions to creat{} new namespace'
    class: kernel-setting
    title: The program cannot create its sandbox
    meaning: The sandbox needs user namespaces, which Docker's default seccomp profile blocks.
    fix: >-
      Run it as a non-root user with a seccomp profile that also allows clone, setns and unshare, such as the one that
      Playwright publishes.
    examples:
      match:
        - 'FATAL:zygote_host_impl_linux.cc(127)] No usable sandbox!'

  - match: '<jemalloc>: Unsupported system page size'
    class: wrong-platform
    title: The program was built for smaller memory pages than the host's
    fix: Use a newer image, or a kernel with pages of 4 KiB; `getconf PAGESIZE` shows the host's size.
    examples:
      match:
        - '<jemalloc>: Unsupported system page size'
