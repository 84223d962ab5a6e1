product: rabbitmq
images: [rabbitmq, bitnami/rabbitmq, bitnamilegacy/rabbitmq]
ready:
  - 'Server startup complete;'
refuses:
  - says: '{variable} is set but deprecated'
    class: setting-invalid
    object: '{variable}'
    means: Since 3.9 the image refuses the old variables for TLS, memory watermark and the _FILE forms of user and password.
    fix: Remove the variable and put the setting into a mounted /etc/rabbitmq/conf.d/*.conf.
    versions: ">=3.9"
    source: docker-library/rabbitmq 4.0/alpine/docker-entrypoint.sh @9193c1de
  - says: 'Cookie file {path} must be accessible by owner only'
    class: path-not-permitted
    object: /var/lib/rabbitmq/.erlang.cookie
    means: The shared secret file can be read by others, mostly after a bind mount, a copy or a changed mode.
    fix: 'Set mode 400 on the file and give it to the user of the container: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R rabbitmq:rabbitmq /var/lib/rabbitmq`'
    source: erlang/otp lib/kernel/src/auth.erl @0252b3c7; docker-library/rabbitmq docker-entrypoint.sh @9193c1de
  - says: 'Error when reading {path}: eacces'
    class: path-not-permitted
    object: /var/lib/rabbitmq/.erlang.cookie
    means: The cookie belongs to another user than the one that runs the server.
    fix: 'Give the folder to its user: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R rabbitmq:rabbitmq /var/lib/rabbitmq`'
    source: erlang/otp lib/kernel/src/auth.erl @0252b3c7; docker-library/rabbitmq docker-entrypoint.sh @9193c1de
  - says: 'Feature flags: `{flag}`: required feature flag not enabled! It must be enabled before upgrading RabbitMQ.'
    class: data-version
    object: '{flag}'
    means: The data is from an older series where this switch was never turned on, and the new series needs it.
    fix: Go back to the old image, run rabbitmqctl enable_feature_flag all, stop it, then start the new one. Deleting the volume loses queues and users.
    versions: ">=3.11"
    source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_ff_registry_factory.erl @5b09e556; rabbitmq/rabbitmq-website docs/feature-flags/index.md @0acf2a42
  - says: 'epmd error for host {host}:'
    class: name-not-resolved
    object: '{host}'
    means: The host name of the container cannot be resolved or its port mapper not reached.
    fix: 'Set hostname: for the service and use the same name in RABBITMQ_NODENAME.'
    source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl @5b09e556
  - says: 'failed_to_cluster_with'
    class: cluster-membership
    object: hostname
    means: The node remembers other members that it cannot reach, often because its host name changed.
    fix: 'Set a fixed hostname: for the service, the one that it had at first, and start the other members.'
    source: rabbitmq/rabbitmq-server, releases with Mnesia
  - says: 'node with name {node} is already running on host {host}'
    class: data-locked
    object: '{node}'
    means: Another server with the same node name answers, mostly with a shared network or a second start inside the container.
    fix: Run one server per hostname; do not start rabbitmq-server by docker exec.
    source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl @5b09e556
  - says: 'could not bind to distribution port {port}, it is in use by another node: {node}@{host}'
    class: port-taken
    object: '25672'
    means: The port between nodes is in use.
    fix: 'Avoid network_mode: host for two brokers, or change RABBITMQ_DIST_PORT.'
    source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl @5b09e556
  - says: 'Error preparing configuration in phase {phase}:'
    class: setting-invalid
    means: rabbitmq.conf has a key or value that is not known; the next lines name it.
    fix: Correct that line; keys of the old Erlang format belong into advanced.config.
    source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_conf.erl @5b09e556
  - says: 'Failed to load advanced configuration file "{file}", incorrect format:'
    class: setting-invalid
    object: '{file}'
    means: advanced.config is no valid Erlang term.
    fix: Check brackets and the full stop at the end.
    source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_conf.erl @5b09e556
  - says: 'Timeout contacting cluster nodes: {nodes}.'
    class: cluster-membership
    object: '{nodes}'
    means: This node was stopped before the others and waits for them, or the container got a new host name so that the old one counts as a lost peer.
    fix: Start the other nodes first; for a single node set a fixed hostname:.
    source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl @5b09e556
  - says: 'Error while waiting for Mnesia tables: {cause}'
    class: cluster-membership
    object: mnesia
    means: The node waits for other members that it remembers.
    fix: 'Start the other members; for a single node with a changed host name, set the old hostname: again.'
    source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_mnesia.erl @5b09e556
  - says: "user '{user}' - invalid credentials"
    class: wrong-credentials
    object: '{user}'
    means: The password is wrong or the user is not in the stored data.
    fix: RABBITMQ_DEFAULT_USER and _PASS only count on an empty volume; change the password with rabbitmqctl change_password.
    source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_auth_backend_internal.erl @5b09e556
  - says: "user '{user}' can only connect via localhost"
    class: refused-by-policy
    object: guest
    means: The user guest is refused from other containers.
    fix: Set RABBITMQ_DEFAULT_USER and RABBITMQ_DEFAULT_PASS before the first start, or create another user.
    source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_amqp_reader.erl @5b09e556
  - says: "access to vhost '{vhost}' refused for user '{user}'"
    class: refused-by-policy
    object: '{vhost}'
    means: The user has no rights there.
    fix: If {user} is meant to use this virtual host, give it the rights that it needs there with rabbitmqctl set_permissions -p.
    source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_access_control.erl @5b09e556; rabbitmq/rabbitmq-website docs/access-control.md @0acf2a42
  - says: 'Free disk space is insufficient. Free bytes: {}. Limit:'
    class: disk-full
    object: disk_free_limit
    means: Publishers are blocked because the disk is nearly full.
    fix: Free space on the host; a smaller disk_free_limit only puts it off.
    source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_disk_monitor.erl @5b09e556
  - says: 'memory resource limit alarm set on node {node}.'
    class: out-of-memory
    object: vm_memory_high_watermark
    means: Publishers are blocked because the broker holds too much memory.
    fix: Raise the memory limit of the container, let consumers catch up, or set vm_memory_high_watermark.absolute.
    source: rabbitmq/rabbitmq-server deps/rabbit/src/rabbit_alarm.erl @5b09e556
  - says: "failed to open log file at '{file}', reason: {cause}"
    class: path-not-permitted
    object: '{file}'
    means: The folder for the log file cannot be written.
    fix: Let it log to the console (the image's default) or correct the owner of the mount.
    source: rabbitmq/rabbitmq-server deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl @5b09e556
  - says: 'inconsistent_database, starting_partitioned_network'
    class: cluster-membership
    object: cluster
    means: Members lost sight of each other and went on apart.
    fix: Choose the partition whose data shall stay, stop all nodes of the others, then start them again; their changes since the split are lost.
    source: seen in public reports
  - says: 'failed_to_prepare_configuration'
    class: setting-invalid
    object: /etc/rabbitmq/rabbitmq.conf
    means: rabbitmq.conf has a key or value that is not known.
    fix: Correct the line that the messages before name; keys of the old Erlang form belong into advanced.config.
    source: seen in public reports
harmless:
  - says: 'client did not start with AMQP protocol header'
    why: A scanner, or a client of another protocol.
  - says: 'closing AMQP connection'
    why: A client went without a goodbye, often a health check on the port; only a sign of trouble if that client complains.
  - says: 'resource limit alarm cleared on node'
    why: Back to normal.
  - says: 'missed heartbeats from client, timeout'
    why: A client went away or was busy for too long.
  - says: '[warning] {} Deprecated features: '
    why: The feature still works. A denied feature is logged with the same words, but as an error.
data:
  - {path: /var/lib/rabbitmq, uid: 999, note: uid 100 in Alpine tags; the folder name contains the host name}
  - {path: /bitnami/rabbitmq/mnesia, uid: 1001, note: Bitnami images}
