product: consul
images: [hashicorp/consul, consul, bitnami/consul]
repository: https://github.com/hashicorp/consul
data:
  - {path: /consul/data}
  - {path: /consul/config, read: true}
rules:
  - role: ready
    match:
      - 'Consul agent running!'
      - 'agent: Synced node info'
  - match: "Multiple private IPv4 addresses found. Please configure one with 'bind' and/or 'advertise'."
    class: setting-missing
    object: CONSUL_BIND_INTERFACE
    meaning: The container is on more than one network.
    fix: Set CONSUL_BIND_INTERFACE=eth0, or -bind with an address template.
    source: hashicorp/consul agent/config/builder.go
  - match: "Could not find IP for interface '{interface}', exiting"
    class: setting-invalid
    object: CONSUL_BIND_INTERFACE
    meaning: The named interface is not in the container.
    fix: Correct the name; with one network it is eth0.
    source: hashicorp/docker-consul 0.X/docker-entrypoint.sh @aedd0844
  - match: 'No cluster leader'
    class: cluster-membership
    any-program: true
    object: bootstrap_expect
    meaning: Fewer servers than -bootstrap-expect have joined, or a single server lost its old address.
    fix: >-
      Start all servers that -bootstrap-expect counts, and give each a fixed address. Before any recovery by hand, stop
      the servers and copy the data folders.
    source: hashicorp/consul agent/structs/errors.go @03658a09
    examples:
      match:
        - |
          consul-1  | No cluster leader
          consul-1 exited with code 1
  - match: 'listen tcp {address}: bind: address already in use'
    class: port-taken
    object: '8500'
    meaning: Port 8500 is already in use.
    fix: 'Remove network_mode: host, or change the port.'
    source: tailscale/go src/syscall/zerrors_linux_amd64.go @32975027
  - match: 'memberlist: Received invalid msgType'
    role: noise
    meaning: A scanner, or a client of another protocol.
  - match: "==> Found address '{}' for interface '{}', setting bind option..."
    role: noise
    meaning: Information.
