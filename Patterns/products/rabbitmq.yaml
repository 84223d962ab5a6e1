product: rabbitmq
images: [rabbitmq, bitnami/rabbitmq, bitnamilegacy/rabbitmq]
image-names: [rabbitmq]
repository: https://github.com/rabbitmq/rabbitmq-server
data:
  - {path: /var/lib/rabbitmq, uid: rabbitmq, store: true, volume: true, note: the folder name contains the host name}
  - {path: /bitnami/rabbitmq/mnesia, uid: 1001, of: bitnami, store: true}
rules:
  - match: 'Server startup complete;'
    role: ready
  - match: '{variable} is set but deprecated'
    class: setting-invalid
    object: '{variable}'
    meaning: Since 3.9 the image refuses the old variables for TLS, memory watermark and the _FILE forms of user and password.
    fix: Remove the variable and put the setting into a mounted /etc/rabbitmq/conf.d/*.conf.
    versions: ">=3.9"
    source: docker-library/rabbitmq 4.0/alpine/docker-entrypoint.sh @9193c1de
  - match: 'Error when reading {path}: eacces'
    class: path-not-permitted
    object: /var/lib/rabbitmq/.erlang.cookie
    meaning: The Erlang cookie file is not owned by the user that the server runs as.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R rabbitmq:rabbitmq /var/lib/rabbitmq`'
    source: erlang/otp lib/kernel/src/auth.erl @0252b3c7; docker-library/rabbitmq docker-entrypoint.sh @9193c1de
  - match: 'Feature flags: `{flag}`: required feature flag not enabled! It must be enabled before upgrading RabbitMQ.'
    class: data-version
    object: '{flag}'
    meaning: The data is from an older series where this feature flag was never turned on, and the new series needs it.
    fix: Go back to the old image, run rabbitmqctl enable_feature_flag all, stop it, then start the new one. Deleting the volume loses queues and users.
    versions: ">=3.11"
    source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_ff_registry_factory.erl @5b09e556; rabbitmq/rabbitmq-website docs/feature-flags/index.md @0acf2a42
  - match: 'epmd error for host {host}:'
    class: name-not-resolved
    object: '{host}'
    meaning: The host name of the container cannot be resolved or its port mapper not reached.
    fix: >-
      Make {host} resolve to this container, for example with `hostname: {host}`. Keep the node's name: another one
      selects an empty data folder, without the old queues and users.
    source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl @5b09e556
    examples:
      match:
        - |
          rabbitmq-1  | ERROR: epmd error for host mq: nxdomain (non-existing domain)
          rabbitmq-1 exited with code 1
  - match: 'failed_to_cluster_with'
    class: cluster-membership
    object: hostname
    meaning: The node remembers other members that it cannot reach, often because its host name changed.
    fix: 'Set a fixed hostname: for the service, the one that it had at first, and start the other members.'
    source: rabbitmq/rabbitmq-server, releases with Mnesia
  - match: 'node with name {node} is already running on host {host}'
    class: data-locked
    object: '{node}'
    meaning: Another server with the same node name answers, usually with a shared network or a second start inside the container.
    fix: >-
      Do not start rabbitmq-server by docker exec. Of two servers with one name, rename only the one without data:
      another name selects an empty data folder.
    source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl @5b09e556
    examples:
      match:
        - |
          rabbitmq-1  | node with name rabbit is already running on host mq
          rabbitmq-1 exited with code 1
  - match: 'could not bind to distribution port {port}, it is in use by another node: {node}@{host}'
    class: port-taken
    object: '25672'
    meaning: The inter-node port is in use.
    fix: 'Avoid network_mode: host for two brokers, or change RABBITMQ_DIST_PORT.'
    source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl @5b09e556
  - match: 'Error preparing configuration in phase {phase}:'
    class: setting-invalid
    meaning: rabbitmq.conf has a key or value that is not known; the next lines name it.
    fix: Correct that line; keys of the old Erlang format belong in advanced.config.
    source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_conf.erl @5b09e556
  - match: 'Failed to load advanced configuration file "{file}", incorrect format:'
    class: setting-invalid
    object: '{file}'
    meaning: advanced.config is not a valid Erlang term.
    fix: Check brackets and the full stop at the end.
    source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_conf.erl @5b09e556
  - match: 'Timeout contacting cluster nodes: {nodes}.'
    class: cluster-membership
    object: '{nodes}'
    meaning: This node was stopped before the others and waits for them, or the container got a new host name so that the old one counts as a lost peer.
    fix: >-
      Start the other nodes first; for a single node, set hostname: to its old host name, which follows rabbit@ in the
      name of its data folder. Another name selects an empty folder.
    source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl @5b09e556
    examples:
      match:
        - |
          rabbitmq-1  | Timeout contacting cluster nodes: [rabbit@mq2].
          rabbitmq-1 exited with code 1
  - match: 'Error while waiting for Mnesia tables: {cause}'
    class: cluster-membership
    object: mnesia
    meaning: The node waits for other members that it remembers.
    fix: 'Start the other members; for a single node with a changed host name, set the old hostname: again.'
    source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_mnesia.erl @5b09e556
  - match: "user '{user}' - invalid credentials"
    class: wrong-credentials
    object: '{user}'
    meaning: The password is wrong or the user is not in the stored data.
    fix: RABBITMQ_DEFAULT_USER and _PASS only apply on an empty volume; change the password with rabbitmqctl change_password.
    source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_auth_backend_internal.erl @5b09e556
  - match: "user '{user}' can only connect via localhost"
    class: refused-by-policy
    object: guest
    meaning: The user guest is refused from other containers.
    fix: Set RABBITMQ_DEFAULT_USER and RABBITMQ_DEFAULT_PASS before the first start, or create another user.
    source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_amqp_reader.erl @5b09e556
  - match: "access to vhost '{vhost}' refused for user '{user}'"
    class: refused-by-policy
    object: '{vhost}'
    meaning: The user has no permissions there.
    fix: If {user} is meant to use this virtual host, grant it the permissions that it needs there with rabbitmqctl set_permissions -p.
    source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_access_control.erl @5b09e556; rabbitmq/rabbitmq-website docs/access-control.md @0acf2a42
    examples:
      match:
        - |
          rabbitmq-1  | access to vhost 'shop' refused for user 'app'
  - match: 'Free disk space is insufficient. Free bytes: {}. Limit:'
    class: disk-full
    object: disk_free_limit
    meaning: Publishers are blocked because the disk is nearly full.
    fix: Free space on the host; a smaller disk_free_limit only puts it off.
    source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_disk_monitor.erl @5b09e556
  - match: 'memory resource limit alarm set on node {node}.'
    class: out-of-memory
    object: vm_memory_high_watermark
    meaning: Publishers are blocked because the broker holds too much memory.
    usual-fix: true
    fix: Raise the memory limit of the container, let consumers catch up, or set vm_memory_high_watermark.absolute.
    source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_alarm.erl @5b09e556
  - match: "failed to open log file at '{file}', reason: {cause}"
    class: path-not-permitted
    object: '{file}'
    meaning: The folder for the log file cannot be written.
    fix: Let it log to the console (the image's default) or correct the owner of the mount.
    source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl @5b09e556
  - match: 'inconsistent_database, starting_partitioned_network'
    class: cluster-membership
    object: cluster
    meaning: Members lost contact and kept running separately.
    fix: Choose the partition whose data you want to keep, stop all nodes of the others, then start them again; their changes since the split are lost.
    source: seen in public reports
  - match: 'failed_to_prepare_configuration'
    class: setting-invalid
    object: /etc/rabbitmq/rabbitmq.conf
    meaning: rabbitmq.conf has a key or value that is not known.
    fix: Correct the line named in the preceding messages; keys in the old Erlang format belong in advanced.config.
    source: seen in public reports
    examples:
      match:
        - |
          rabbitmq-1  | BOOT FAILED: {error,failed_to_prepare_configuration}
          rabbitmq-1 exited with code 1
  - match: 'client did not start with AMQP protocol header'
    role: noise
    meaning: A scanner, or a client of another protocol.
  - match: 'closing AMQP connection'
    role: noise
    meaning: A client disconnected without closing the connection, often a health check on the port; only a sign of trouble if that client complains.
  - match: 'resource limit alarm cleared on node'
    role: noise
    meaning: Back to normal.
  - match: 'missed heartbeats from client, timeout'
    role: noise
    meaning: A client disconnected or was busy for too long.
  - match: '[warning] {} Deprecated features: '
    role: noise
    meaning: The feature still works. A denied feature is logged with the same words, but as an error.
  - match:
      - 'INTERNAL_ERROR - Feature `transient_nonexcl_queues` is deprecated'
    class: refused-by-policy
    object: transient_nonexcl_queues
    any-program: true
    meaning: Since 4.3, RabbitMQ refuses queues that are neither durable nor exclusive.
    fix: >-
      Make the client declare the queue as durable or exclusive. Until then, add
      deprecated_features.permit.transient_nonexcl_queues = true to rabbitmq.conf, and restart RabbitMQ.
    versions: ">=4.3"
    source: rabbitmq/rabbitmq-website docs/queues.md @0acf2a42; the wording is from public reports
    examples:
      match:
        - 'amqp.exceptions.InternalError: Queue.declare: (541) INTERNAL_ERROR - Feature `transient_nonexcl_queues` is deprecated.'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [warning] <0.700.0> Deprecated features: `transient_nonexcl_queues`: Feature `transient_nonexcl_queues` is deprecated.'
  - match:
      - 'ssl_upgrade_error,{}ekeyfile'
      - 'ssl_upgrade_error,{}ecertfile'
    class: tls
    meaning: The broker's key or certificate file is not valid.
    fix: Give ssl_options.keyfile and ssl_options.certfile a key and a certificate that belong together, both in PEM format.
    source: rabbitmq/rabbitmq-website docs/troubleshooting-ssl.md @0acf2a42
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [error] <0.700.0> {ssl_upgrade_error, ekeyfile}'
        - '2026-01-05 10:00:00.000000+00:00 [error] <0.700.0> {ssl_upgrade_error, ecertfile}'
  - match: 'negotiated frame_max = {size:int} is lower than the minimum allowed value'
    class: protocol-mismatch
    object: frame_max
    meaning: Since RabbitMQ 4.1, a client must accept frames of at least 8192 bytes.
    fix: >-
      Remove frame_max from the client's settings and from rabbitmq.conf. If the client uses amqplib for Node.js,
      upgrade that to 0.10.7 or later.
    versions: ">=4.1"
    source: >-
      rabbitmq/rabbitmq-website blog/2025-04-15-rabbitmq-4.1.0-is-released/index.md @0acf2a42; the wording is from
      public reports
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [error] <0.700.0> failed to negotiate connection parameters: negotiated frame_max = 4096 is lower than the minimum allowed value (8192)'
  - match: 'all octets = {}frame_too_large,{size:int},4088}}'
    class: limit-reached
    object: initial_frame_max
    meaning: A client's login does not fit into the first frame, usually because of a long OAuth 2 token.
    fix: Set initial_frame_max in rabbitmq.conf to 8192 or more, or request a token with fewer scopes.
    source: rabbitmq/rabbitmq-website docs/troubleshooting-oauth2.md @0acf2a42
    examples:
      match:
        - 'rabbitmq-1  | 2026-01-05 10:00:00.000000+00:00 [error] <0.2771.0>     "type 1, all octets = <<>>: {frame_too_large,6307,4088}",'

  - id: rabbitmq/auth-failed
    title: 'RabbitMQ refuses a login'
    severity: error
    match:
      - 'login refused: user ''{user}'' - invalid credentials'
      - 'ACCESS_REFUSED - Login was refused using authentication mechanism'
      - 'user ''guest'' can only connect via localhost'
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [error] <0.841.0> PLAIN login refused: user ''shop'' - invalid credentials'
        - 'pika.exceptions.ProbableAuthenticationError: ConnectionClosedByBroker: (403) ''ACCESS_REFUSED - Login was refused using authentication mechanism PLAIN. For details see the broker logfile.'''
        - '2026-01-05 10:00:00.000000+00:00 [error] <0.841.0> PLAIN login refused: user ''guest'' can only connect via localhost'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/cluster-gave-up
    title: 'RabbitMQ gave up joining and started alone'
    severity: error
    match:
      - 'Could not successfully contact any node of'
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [warning] <0.230.0> Could not successfully contact any node of: rabbit@mq2 (as in Erlang distribution). Starting as a blank standalone node'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/cluster-inconsistent
    title: 'A RabbitMQ node disagrees with its cluster about its membership'
    severity: error
    match:
      - 'thinks it''s clustered with node'
      - match: 'inconsistent_cluster'
        class: cluster-membership
        any-program: true
    check: >-
      Run `rabbitmqctl cluster_status` on the other nodes to see whether this one was removed. Stop it and copy its data
      folder before you join it again.
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [error] <0.230.0> Node rabbit@mq1 thinks it''s clustered with node rabbit@mq2, but rabbit@mq2 disagrees'
        - '{"init terminating in do_boot",{error,{inconsistent_cluster,"Node disagrees"}}}'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/cluster-join-failed
    title: 'RabbitMQ could not join a node'
    severity: neutral
    match:
      - 'Could not auto-cluster with node {node:word}'
    proves-not: 'That it never will: it tries again.'
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [warning] <0.230.0> Could not auto-cluster with node rabbit@mq2: {badrpc,nodedown}'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/cookie-mismatch
    title: 'RabbitMQ nodes have different Erlang cookies'
    severity: error
    match:
      - match: 'Connection attempt from node {node:word} rejected. Invalid challenge reply.'
        class: cluster-membership
        any-program: true
      - 'Authentication failed (rejected by the {node} node), please check the Erlang cookie'
    proves: 'The other node sent another cookie.'
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [error] <0.690.0> ** Connection attempt from node rabbit@mq2 rejected. Invalid challenge reply. **'
        - '  * Authentication failed (rejected by the remote node), please check the Erlang cookie'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/cookie-unreadable
    title: 'The Erlang cookie file is unreadable or has the wrong mode'
    severity: error
    match:
      - 'Error when reading {path:path}.erlang.cookie: {why:word}'
      - match: 'Cookie file {path:path} must be accessible by owner only'
        class: path-not-permitted
        object: /var/lib/rabbitmq/.erlang.cookie
        meaning: The shared secret file can be read by others, usually after a bind mount, a copy or a changed mode.
        fix: 'Set mode 400 on the file and make the container''s user its owner: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R rabbitmq:rabbitmq /var/lib/rabbitmq`'
        source: erlang/otp lib/kernel/src/auth.erl @0252b3c7; docker-library/rabbitmq docker-entrypoint.sh @9193c1de
        examples:
          match:
            - |
              rabbitmq-1  | Cookie file /var/lib/rabbitmq/.erlang.cookie must be accessible by owner only
              rabbitmq-1 exited with code 1
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - 'Error when reading /var/lib/rabbitmq/.erlang.cookie: eacces'
        - 'Cookie file /var/lib/rabbitmq/.erlang.cookie must be accessible by owner only'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/data-not-writable
    shows: denied-path
    title: 'RabbitMQ has no permission to write to its data folder'
    severity: error
    match:
      - 'Failed to create directory{}eacces'
      - match: 'cannot_create_directory'
        role: hint
        class: path-not-permitted
        any-program: true
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - 'Failed to create directory /var/lib/rabbitmq/mnesia: eacces'
        - '{error,{cannot_create_directory,"/var/lib/rabbitmq/mnesia/rabbit@mq",eacces}}'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/disk-alarm-cleared
    title: 'RabbitMQ''s disk alarm has cleared'
    severity: info
    match:
      - 'disk resource limit alarm cleared on node'
    ends: ['rabbitmq/disk-alarm', 'rabbitmq/publishers-blocked']
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [warning] <0.424.0> disk resource limit alarm cleared on node rabbit@mq'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/disk-alarm
    title: 'RabbitMQ is low on disk space and blocks publishers'
    severity: error
    match:
      - 'disk resource limit alarm set on node {node:word}'
      - 'Free disk space is insufficient. Free bytes: {free:int}. Limit: {limit:int}'
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [warning] <0.424.0> disk resource limit alarm set on node rabbit@mq.'
        - '2026-01-05 10:00:00.000000+00:00 [warning] <0.430.0> Free disk space is insufficient. Free bytes: 1000. Limit: 50000000'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/feature-flags
    title: 'RabbitMQ nodes run incompatible versions'
    severity: error
    match:
      - 'feature flags are not compatible'
      - 'incompatible_feature_flags'
    fix: >-
      Run the former version on all nodes, enable all stable feature flags with `rabbitmqctl enable_feature_flag all`,
      and upgrade one release series at a time.
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '[error] Feature flags: the running node and the remote node feature flags are not compatible'
        - '{error,{incompatible_feature_flags,[quorum_queue]}}'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/listening
    title: 'RabbitMQ is listening'
    severity: info
    match:
      - 'started TCP listener on {listening:word}'
    identifies: true
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.634.0> started TCP listener on [::]:5672'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/memory-alarm-cleared
    title: 'RabbitMQ''s memory alarm has cleared'
    severity: info
    match:
      - 'memory resource limit alarm cleared on node'
    ends: ['rabbitmq/memory-alarm', 'rabbitmq/publishers-blocked']
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [warning] <0.424.0> memory resource limit alarm cleared on node rabbit@mq'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/memory-alarm
    title: 'RabbitMQ is above its memory limit and blocks publishers'
    severity: error
    match:
      - 'memory resource limit alarm set on node {node:word}'
      - 'system_memory_high_watermark set'
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [warning] <0.424.0> memory resource limit alarm set on node rabbit@mq.'
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.420.0> alarm_handler: {set,{system_memory_high_watermark,[]}} system_memory_high_watermark set. Memory used:500000000 allowed:100000000'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/message-store-rebuilt
    title: 'RabbitMQ rebuilds the index of a message store'
    severity: neutral
    match:
      - 'Message store "{store}": rebuilding indices from scratch'
    proves-not: 'That messages are lost: a first start does it, too.'
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_msg_store.erl @v3.12, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.803998+00:00 [warning] <0.620.0> Message store "628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent": rebuilding indices from scratch'
      no-match:
        - '2026-01-05 10:00:00.803998+00:00 [info] <0.620.0> Message store "628WB79CIFDYO9LJI6DKMI09L/msg_store_transient": using rabbit_msg_store_ets_index to provide index'

  - id: rabbitmq/missed-heartbeats
    title: 'A client of RabbitMQ was silent for too long'
    severity: neutral
    match:
      - 'missed heartbeats from client'
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [error] <0.841.0> missed heartbeats from client, timeout: 60s'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/node-name-container-id
    title: 'The RabbitMQ node name contains the container id'
    severity: info
    match:
      - 'node           : rabbit@{id:hex}$'
    proves: 'The host name is not fixed; the node name, and with it the data folder, changes with every new container.'
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '  node           : rabbit@3f2a9c1b7d5e'
      no-match:
        - '  node           : rabbit@mq-one'

  - id: rabbitmq/partition
    title: 'RabbitMQ nodes were split by a network partition'
    severity: error
    match:
      - 'Mnesia{}inconsistent_database, running_partitioned_network'
    check: >-
      Run `rabbitmqctl cluster_status` to see the sides. Decide which one to trust: nodes of the other side lose their
      changes when they restart.
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [error] <0.230.0> Mnesia(rabbit@mq1): ** ERROR ** mnesia_event got {inconsistent_database, running_partitioned_network, rabbit@mq2}'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/publishers-blocked
    title: 'RabbitMQ blocks publishers until an alarm clears'
    severity: warning
    match:
      - 'Publishers will be blocked until this alarm clears'
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [warning] <0.424.0> *** Publishers will be blocked until this alarm clears ***'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/queue-missing
    title: 'A client uses a queue or an exchange that RabbitMQ does not have'
    severity: warning
    match:
      - 'no queue ''{queue}'' in vhost ''{vhost}'''
      - 'no exchange ''{queue}'' in vhost ''{vhost}'''
    source: 'rabbitmq/rabbitmq-server deps/rabbit_common/src/rabbit_misc.erl'
    examples:
      match:
        - 'operation basic.consume caused a channel exception not_found: no queue ''jobs'' in vhost ''/'''
        - 'pika.exceptions.ChannelClosedByBroker: (404, "NOT_FOUND - no exchange ''events'' in vhost ''/''")'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Making sure data directory for vhost ''/'' exists'

  - id: rabbitmq/ready
    shows: ready
    title: 'RabbitMQ has started'
    severity: info
    match:
      - 'Server startup complete; {plugins:int} plugins started'
    identifies: true
    ends: ['rabbitmq/tables-waiting', 'rabbitmq/tables-timeout', 'rabbitmq/cluster-join-failed']
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.652.0> Server startup complete; 4 plugins started.'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/tables-timeout
    title: 'RabbitMQ failed while waiting for its tables'
    severity: error
    match:
      - 'Error while waiting for Mnesia tables'
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [warning] <0.230.0> Error while waiting for Mnesia tables: {timeout_waiting_for_tables,[rabbit@old]}'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/tables-waiting
    title: 'RabbitMQ waits for its tables'
    severity: neutral
    match:
      - 'Waiting for Mnesia tables for {ms:int} ms'
    proves-not: 'That it is stuck: every start logs this once.'
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Waiting for Mnesia tables for 30000 ms, 9 retries left'
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'

  - id: rabbitmq/vhost-refused
    title: 'A user has no permission to use a virtual host of RabbitMQ'
    severity: error
    match:
      - 'NOT_ALLOWED - access to vhost ''{vhost}'' refused for user ''{user}'''
    source: 'rabbitmq/rabbitmq-server deps/rabbit/src, and recordings of 3.10'
    examples:
      match:
        - 'NOT_ALLOWED - access to vhost ''shop'' refused for user ''shop'''
      no-match:
        - '2026-01-05 10:00:00.000000+00:00 [info] <0.230.0> Running boot step recovery defined by app rabbit'
