product: zookeeper
images: [zookeeper, confluentinc/cp-zookeeper, bitnami/zookeeper, bitnamilegacy/zookeeper, wurstmeister/zookeeper]
image-names: [zookeeper, cp-zookeeper]
repository: https://github.com/31z4/zookeeper-docker
data:
  - {path: /data, uid: 1000}
  - {path: /datalog, uid: 1000, note: transaction logs; keep it together with /data}
  - {path: /var/lib/zookeeper/data, uid: 1000, note: 'Confluent images, with /var/lib/zookeeper/log'}
rules:
  - match: 'binding to port'
    role: ready
  - match: 'Unable to access datadir, exiting abnormally'
    class: path-not-permitted
    meaning: The data or log folder cannot be created or written.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R zookeeper:zookeeper /data /datalog`'
    source: apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServerMain.java @53a78e36
  - match: 'Invalid config, exiting abnormally'
    class: setting-invalid
    meaning: zoo.cfg is not accepted; the exception below names the key.
    fix: Correct ZOO_SERVERS or the mounted file; each entry has the form server.1=host:2888:3888;2181.
    source: apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServerMain.java @53a78e36
  - match: 'No snapshot found, but there are log entries. Something is broken!'
    class: data-damaged
    meaning: 'There are transaction logs but no snapshot. Either one of the two volumes was lost, or the data comes from a 3.4 server that never wrote a snapshot.'
    fix: >-
      Stop the server, copy /data and /datalog, and mount both from the same server. Only for an upgrade from 3.4, set
      snapshot.trust.empty=true for one start; if a snapshot was lost, this starts the server with incomplete data.
    versions: ">=3.5"
    source: apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnSnapLog.java @53a78e36
    examples:
      match:
        - |
          zookeeper-1  | No snapshot found, but there are log entries. Something is broken!
          zookeeper-1 exited with code 1
  - match: 'Unable to load database on disk'
    class: data-damaged
    any-program: true
    meaning: The stored data tree cannot be read, usually after the disk filled up.
    fix: >-
      Read the exception after this line: wrong file ownership or a full disk also causes this error. Stop the server
      and copy /data and /datalog before you change anything. A member of a healthy ensemble can get the data from the
      others. Only if no intact copy is left, restore a backup, which loses later changes.
    replaces-data: true
    source: apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeer.java @53a78e36
    examples:
      match:
        - |
          zookeeper-1  | Unable to load database on disk
          zookeeper-1 exited with code 1
      no-match:
        - 'Unable to load database on disk: No space left on device'
  - match: 'My id {} not in the peer list'
    class: setting-invalid
    object: myid
    meaning: The id in ZOO_MY_ID (or in the myid file on the volume) has no matching "server." line.
    fix: Give the member an id that is in the server list. Once /data/myid exists, it takes precedence over the variable.
    source: apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeer.java @53a78e36
    examples:
      match:
        - |
          zookeeper-1  | My id 4 not in the peer list
          zookeeper-1 exited with code 1
  - match: '{path}/myid file is missing'
    class: setting-missing
    object: myid
    meaning: An ensemble is configured, but this member has no id.
    fix: Set ZOO_MY_ID or create the myid file.
    source: apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeerConfig.java @53a78e36
    examples:
      match:
        - |
          zookeeper-1  | /data/myid file is missing
          zookeeper-1 exited with code 1
  - match: 'Cannot open channel to {id} at election address {address}'
    class: cluster-membership
    object: '{id}'
    meaning: Another member cannot be reached yet, or its name or port is wrong.
    fix: Normal while the others start; if it persists, check the names in ZOO_SERVERS, port 3888, and use 0.0.0.0 for the member itself on old versions.
    source: apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumCnxManager.java @53a78e36
  - match: 'We got a connection request from a server with our own ID.'
    class: cluster-membership
    meaning: Two members have the same id.
    fix: Give each its own ZOO_MY_ID and its own volume. A server that has data keeps its old id and volume.
    source: apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumCnxManager.java @53a78e36
    examples:
      match:
        - |
          zookeeper-1  | We got a connection request from a server with our own ID.
          zookeeper-1 exited with code 1
  - match: 'Address unresolved: {host}:{port}'
    class: name-not-resolved
    object: '{host}'
    meaning: A host in the client address part cannot be resolved.
    fix: Correct the name; members must share a network.
    source: apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeer.java @53a78e36
  - match: 'Too many connections from {} - max is'
    class: limit-reached
    object: maxClientCnxns
    meaning: One address opened more connections than allowed, 60 by default.
    fix: Look for a client that does not close them, or raise ZOO_MAX_CLIENT_CNXNS.
    source: apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/server/NIOServerCnxnFactory.java @53a78e36
  - match: '{command} is not executed because it is not in the whitelist.'
    class: refused-by-policy
    object: 4lw.commands.whitelist
    meaning: A client sent a four-letter command, such as ruok, stat or mntr, that is not enabled.
    fix: >-
      If your own health check or monitoring sends it, add {command} to ZOO_4LW_COMMANDS_WHITELIST. Keep the commands
      that are there, and srvr, which zkServer.sh status needs.
    source: apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/server/NIOServerCnxn.java @53a78e36
    examples:
      match:
        - |
          zookeeper-1  | stat is not executed because it is not in the whitelist.
          zookeeper-1 exited with code 1
  - match: 'ZooKeeperServer not running'
    class: connection-refused
    object: ZooKeeperServer
    meaning: The port answers but the member has no quorum yet.
    fix: Start enough members; wait for the election.
    source: apache/zookeeper zookeeper-server/src/main/java/org/apache/zookeeper/server/NIOServerCnxn.java @53a78e36
  - match: 'Ignoring exception reading or writing challenge:'
    role: noise
    meaning: A port probe.
  - match: 'Len error. A message from {} with advertised length of {} is either a malformed message or too large to process'
    role: noise
    meaning: A client connected to this port using a different protocol.
  - match: 'likely client has closed socket'
    role: noise
    meaning: A health check or client closed its connection.
  - match: Unable to read additional data from client, it probably closed the socket
    role: noise
    meaning: A health check or client closed its connection.
