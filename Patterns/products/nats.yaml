product: nats
images: [nats, nats-streaming, bitnami/nats, natsio/nats-server]
image-names: [nats]
repository: https://github.com/nats-io/nats-server
data:
  - {path: /data, note: only with -sd /data; the official image runs as root and stores in /tmp/nats without it}
rules:
  - match: 'Server is ready'
    role: ready
    any-program: true
  - match: 'Listening for client connections on {}:'
    role: ready
  - match: 'nats-server: error opening config file: open {file}: no such file or directory'
    class: file-missing
    object: '{file}'
    meaning: The file named with -c is not in the container.
    fix: Mount it at that path, and make sure it is a file on the host.
    source: nats-io/nats-server conf/parse.go @1787eee0
  - match: 'Error listening on port: {host}:{port}, "{cause}"'
    class: port-taken
    object: '{port}'
    meaning: The port is in use in this network namespace.
    fix: 'Remove network_mode: host, or change port.'
    source: nats-io/nats-server server/server.go @1787eee0
  - match: "Can't start JetStream: {cause}"
    class: path-not-permitted
    meaning: The store folder cannot be made or written, or its limits are larger than the disk.
    fix: Correct what the rest of the line names. If the storage directory cannot be made or written, mount a volume at store_dir (by default /tmp/nats/jetstream) that the user may write.
    source: nats-io/nats-server server/jetstream.go @1787eee0
  - match: "Can't start monitoring: {cause}"
    class: port-taken
    object: '8222'
    meaning: The monitoring port cannot be opened.
    fix: Change -m or stop using host networking.
    source: nats-io/nats-server server/server.go @1787eee0
    examples:
      match:
        - |
          nats-1  | Can't start monitoring: listen tcp 0.0.0.0:8222: bind: address already in use
          nats-1 exited with code 1
  - match: 'authentication error'
    class: wrong-credentials
    meaning: A client gave a wrong user, password or token.
    fix: Give the client the credentials that the server is configured with; URL-encode special characters in the address.
    source: nats-io/nats-server server/client.go @1787eee0
  - match: 'jetstream cluster requires `server_name` to be set'
    class: setting-invalid
    object: server_name
    meaning: A JetStream cluster requires a name for each server.
    fix: Set server_name or -n for each.
    source: nats-io/nats-server server/jetstream.go @1787eee0
  - match: 'jetstream cluster requires `cluster.name` to be set'
    class: setting-missing
    object: cluster.name
    meaning: A JetStream cluster requires a shared cluster name.
    fix: 'Set the same cluster { name: ... } on all servers.'
    source: nats-io/nats-server server/jetstream.go @1787eee0
    examples:
      match:
        - |
          nats-1  | jetstream cluster requires `cluster.name` to be set
          nats-1 exited with code 1
  - match: 'Error trying to connect to route (attempt {}): {cause}'
    class: cluster-membership
    meaning: Another member cannot be reached; it tries again.
    fix: Normal while the others start; else check the names in routes.
    source: nats-io/nats-server server/route.go @1787eee0
  - match: 'Rejecting connection, cluster name "{name}" does not match "{}"'
    class: cluster-membership
    object: '{name}'
    meaning: Two servers have different cluster names, so no messages pass between them.
    fix: Give all servers the same cluster name.
    source: seen in public reports
  - match: 'JetStream resource limits exceeded for server'
    class: limit-reached
    meaning: Memory or disk set aside for streams is full.
    fix: Raise max_mem or max_file, or set limits on the streams.
    raises: max_mem
    source: nats-io/nats-server server/jetstream.go @1787eee0
  - match: 'Client parser ERROR, state={}, i={}: proto=''{}'''
    role: noise
    meaning: Something other than a NATS client connected to the port, often an HTTP health check on 4222 instead of 8222.
