rules:
  - id: docker/driver-failed
    title: 'Docker could not publish a port'
    severity: error
    match:
      - 'driver failed programming external connectivity on endpoint {name:word}'
      - 'something went wrong with the request: "listen tcp {address}: bind: address already in use'
      - 'rootlessport listen tcp {address}: bind: address already in use'
    source: 'the Linux kernel and runc'
    examples:
      match:
        - 'Error response from daemon: driver failed programming external connectivity on endpoint web_1 (f8a5): Bind for 0.0.0.0:8080 failed: port is already allocated'
        - 'Error: something went wrong with the request: "listen tcp :8080: bind: address already in use"'
        - 'Error: rootlessport listen tcp 0.0.0.0:8080: bind: address already in use'
      no-match:
        - 'kernel: docker0: port 1(veth1) entered forwarding state'

  - id: docker/host-oom
    title: 'The kernel killed a process because the host had no memory left'
    severity: error
    match:
      - 'Out of memory: Killed process {pid:int} ({name})'
    unless:
      - 'Memory cgroup'
    fix: Give the host more memory, or limit the containers that use the most; `docker stats --no-stream` lists them.
    source: 'the Linux kernel and runc'
    examples:
      match:
        - '[12345.678] Out of memory: Killed process 4242 (java) total-vm:100kB'
      no-match:
        - 'kernel: docker0: port 1(veth1) entered forwarding state'

  - id: docker/kernel-oom
    title: 'The kernel killed a process at its memory limit'
    severity: error
    match:
      - 'Memory cgroup out of memory: Killed process {pid:int} ({name})'
      - 'oom-kill:constraint=CONSTRAINT_MEMCG'
    source: 'the Linux kernel and runc'
    examples:
      match:
        - '[12345.678] Memory cgroup out of memory: Killed process 4242 (redis-server) total-vm:100kB, anon-rss:90kB'
        - '[12345.678] oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),task=redis-server'
      no-match:
        - 'kernel: docker0: port 1(veth1) entered forwarding state'

  - id: docker/runtime-error
    title: 'The container runtime could not start a process'
    severity: error
    match:
      - 'OCI runtime exec failed: {why:rest}'
      - 'OCI runtime create failed: {why:rest}'
    also: [shell/command-missing]
    source: 'the Linux kernel and runc'
    examples:
      match:
        - 'OCI runtime exec failed: exec failed: unable to start container process: exec: "curl": executable file not found in $PATH: unknown'
        - 'OCI runtime create failed: runc create failed: unable to start container process'
      no-match:
        - 'kernel: docker0: port 1(veth1) entered forwarding state'
