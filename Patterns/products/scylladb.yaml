product: scylladb
images: [scylladb/scylla, scylladb/scylla-enterprise]
repository: https://github.com/scylladb/scylladb
data:
  - {path: /var/lib/scylla}
rules:
  - match: 'initialization completed.'
    role: ready
  - match: 'MiB per shard; this is below the recommended minimum of 1 GiB/shard; terminating.'
    class: out-of-memory
    object: '--smp'
    meaning: It has too little memory for the number of processors that it uses.
    fix: Add --smp 1 --memory 1G to the command, or --developer-mode 1 on a test machine.
    source: scylladb/scylladb main.cc @f4a4091c
  - match: 'NOFILE rlimit too low (recommended setting {recommended}, minimum setting {minimum}; refusing to start.'
    class: limit-reached
    object: ulimits
    meaning: The open file limit is too low.
    fix: 'Set ulimits: nofile: 200000 for the service.'
    source: scylladb/scylladb main.cc @f4a4091c
  - match: 'If rpc_address is set to a wildcard address {address}, then you must set broadcast_rpc_address'
    class: setting-invalid
    object: '--broadcast-rpc-address'
    meaning: This node needs an address to advertise to clients.
    fix: Add --broadcast-rpc-address with the address of the node.
    source: scylladb/scylladb main.cc @f4a4091c
  - match: "Bad configuration: invalid value in 'seeds': '{seed}': {cause}"
    class: setting-invalid
    object: '--seeds'
    meaning: The seed node cannot be found by this name.
    fix: Use the service name of a running node.
    source: scylladb/scylladb init.cc @f4a4091c
    examples:
      match:
        - |
          scylladb-1  | Bad configuration: invalid value in 'seeds': 'scylla-2': Not found
          scylladb-1 exited with code 1
  - match: 'Could not read configuration file {file}: {cause}'
    class: file-missing
    object: '{file}'
    meaning: The mounted configuration cannot be read.
    fix: 'Mount the file itself at {file}, and give read permission.'
    source: scylladb/scylladb main.cc @f4a4091c
  - match: 'continuing since running in developer mode'
    role: noise
    meaning: Fine on a test machine.
