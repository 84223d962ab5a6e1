product: weaviate
rules:
  - id: weaviate/raft/accept-failed
    title: A node cannot accept RAFT connections
    severity: error
    match: 'failed to accept connection'
    where:
      action: '^raft-net$'
    versions: '>=1.25.0'
    proves: The RAFT listener got an error from the system, usually the limit of open files.
    proves-not: That the leader is affected.
    check: 'Read the system''s error in the line. For too many open files, raise `ulimits: nofile` of the service.'
    source: weaviate/weaviate hashicorp/raft net_transport.go v1.7.2
    examples:
      match:
        - '{"action":"raft-net","error":"unexpected EOF","level":"error","msg":"failed to accept connection","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/append-failed
    title: The RAFT leader cannot send log entries to a follower
    severity: warning
    match: 'failed to appendEntries to'
    where:
      peer:
        - '"ID":"{node}","Address":"{address}"'
        - '{{{suffrage:word} {node} {address}}}'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: At this moment the leader could not hand log entries to this member.
    proves-not: Why, and whether the member is stopped.
    check: See with `docker ps --all` whether the peer in the line runs. If it does, read its log at the same time.
    source: hashicorp/raft replication.go v1.7.2
    examples:
      match:
        - '{"action":"raft","error":"dial tcp 192.168.64.3:8300: i/o timeout","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"node3","Address":"192.168.64.3:8300"},"time":"2026-11-23T00:25:43Z"}'
      no-match:
        - '{"action":"raft","error":"EOF","level":"error","msg":"failed to heartbeat to","peer":"172.21.0.4:8300","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/applied-index-unknown
    title: A node does not know which RAFT entry it applied last
    severity: info
    match: 'can''t detect the last applied command, setting the lastLogApplied to 0'
    versions: '>=1.25.0'
    proves: All entries are applied again.
    proves-not: A fault.
    source: weaviate/weaviate cluster/store.go @v1.27.0
    examples:
      match:
        - '{"level":"warning","msg":"can''t detect the last applied command, setting the lastLogApplied to 0","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/apply-failed
    title: A schema command failed on a node
    severity: error
    match: 'apply command'
    where:
      cmd_type_name: '^{command:word}$'
    versions: '>=1.25.0'
    identifies: true
    proves: This node could not apply a command of the RAFT log.
    proves-not: 'That other nodes could: their schema may differ now.'
    check: >-
      Read the reason in the line, and run `logtriage cluster` to see whether this node's schema differs from the
      others.
    source: weaviate/weaviate cluster/store_apply.go @v1.27.0
    examples:
      match:
        - '{"cmd_class":"Docs","cmd_type":1,"cmd_type_name":"TYPE_ADD_CLASS","error":"add class: already exists","level":"error","log_index":7,"msg":"apply command","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","more":"consider upgrading to newer version","msg":"unknown command","time":"2026-01-02T03:04:05Z","type":300}'

  - id: weaviate/raft/apply-slow
    title: Applying a RAFT command took a long time
    severity: warning
    match: 'raft apply held the apply loop for {time}; commands queued behind it are delayed'
    versions: '>=1.38.4'
    identifies: true
    proves: One schema command held up all others for this time.
    proves-not: 'Why: a slow disk is the usual reason.'
    check: Look at the node's CPU use with `docker stats --no-stream`, and at the load of its disk.
    source: weaviate/weaviate cluster/schema/manager.go @v1.39.0
    examples:
      match:
        - '{"level":"warning","msg":"raft apply held the apply loop for docs; commands queued behind it are delayed","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/bind-address-foreign
    title: RAFT cannot listen on the advertised address
    severity: error
    match: 'bind: cannot assign requested address'
    where:
      action: '^startup$'
    versions: '>=1.25.0'
    proves: CLUSTER_ADVERTISE_ADDR is not an address of this container, and CLUSTER_BIND_ADDR is not set to another one.
    proves-not: That the advertised address is wrong for peers.
    also:
      - weaviate/raft/meta-store-failed
    fix: Set CLUSTER_ADVERTISE_ADDR and CLUSTER_BIND_ADDR to IP addresses that this container can use.
    source: weaviate/weaviate cluster/store.go @v1.32.0
    examples:
      match:
        - '{"action":"startup","error":"open raft store: initialize raft store: raft transport address=10.0.0.9:8300 tcpAddress=10.0.0.9:8300 maxPool=3 timeOut=10s: listen tcp 10.0.0.9:8300: bind: cannot assign requested address","level":"fatal","msg":"could not open cloud meta store","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","error":"open raft store: initialize raft store: bolt db: invalid database","level":"fatal","msg":"could not open cloud meta store","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/bootstrap-refused-state-exists
    title: A bootstrap was refused because RAFT state already exists
    severity: warning
    match:
      - 'could not bootstrapping cluster'
      - 'bootstrapping cluster'
    where:
      error: 'bootstrap only works on new clusters'
    versions: '>=1.25.0'
    proves: This node already holds RAFT state and therefore did not make a new cluster.
    proves-not: 'A fault: it joins its old cluster instead when that is still there.'
    check: >-
      Run `logtriage cluster` to see whether all nodes have the same leader and members. Keep the data of every node
      until you know.
    source: weaviate/weaviate cluster/store/store.go @v1.25.0, cluster/store_cluster_rpc.go @v1.27.0
    examples:
      match:
        - '{"action":"bootstrap","error":"bootstrap only works on new clusters","level":"error","msg":"could not bootstrapping cluster","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"bootstrap","error":"node is not a voter","level":"error","msg":"could not bootstrapping cluster","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/bootstrap-timeout
    title: A node gave up waiting for a RAFT cluster
    severity: error
    match: 'bootstrap: context deadline exceeded'
    versions: '>=1.25.0'
    proves: RAFT_BOOTSTRAP_TIMEOUT passed without a leader, and the process exited.
    proves-not: Which node or setting was missing.
    also:
      - weaviate/raft/meta-store-failed
    source: weaviate/weaviate cluster/service.go @v1.27.0; recorded at 1.36.0 (founder alone in gossip)
    examples:
      match:
        - '{"action":"startup","error":"bootstrap: context deadline exceeded","level":"fatal","msg":"could not open cloud meta store","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","level":"fatal","msg":"could not open cloud meta store: bootstrap: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","error":"open raft store: initialize raft store: bolt db: invalid database","level":"fatal","msg":"could not open cloud meta store","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/bootstrap-too-few-candidates
    title: A node waits for more voters before it forms a RAFT cluster
    severity: info
    match: 'number of candidates lower than bootstrap expect param, stopping notify'
    where:
      expect: '^{expect:int}$'
      got:
        - '^{{{got}}}$'
        - '^map[{got}]$'
    versions: '>=1.25.0'
    identifies: true
    proves: Fewer nodes than RAFT_BOOTSTRAP_EXPECT have notified this node until now.
    proves-not: 'A fault: it is normal while the others start.'
    source: weaviate/weaviate cluster/store_cluster_rpc.go @v1.27.0; debug level only
    examples:
      match:
        - '{"action":"bootstrap","expect":3,"got":{"node1":"192.168.64.2:8300"},"level":"debug","msg":"number of candidates lower than bootstrap expect param, stopping notify","time":"2026-11-23T00:25:29Z"}'
        - '{"action":"bootstrap","expect":3,"got":{"node1":"172.21.0.4:8300"},"level":"debug","msg":"number of candidates lower than bootstrap expect param, stopping notify","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"bootstrap","candidates":[{"Suffrage":0,"ID":"a","Address":"172.21.0.2:8300"}],"level":"info","msg":"starting cluster bootstrapping","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/bootstrapped-alone
    title: A node bootstrapped a RAFT cluster of which it is the only voter
    severity: info
    match: 'starting cluster bootstrapping'
    where:
      action: '^bootstrap$'
      candidates:
        - '^[{{"Suffrage":{suffrage:int},"ID":"{node}","Address":"{address}"}}]$'
        - '^[{{Voter {node} {address}}}]$'
    unless:
      - '"}},{{"Suffrage"'
      - '}} {{Voter '
    versions: '>=1.25.0'
    proves: This node made a RAFT cluster of one voter, so it may become leader without asking anybody.
    proves-not: 'That other nodes did the same, or that it stayed alone: versions with the gossip fallback may still end in one cluster.'
    also:
      - weaviate/raft/bootstrapped
    source: weaviate/weaviate cluster/bootstrap/bootstrap.go @v1.27.0 to @v1.39.0
    examples:
      match:
        - '{"action":"bootstrap","candidates":[{"Suffrage":0,"ID":"node1","Address":"172.20.0.4:8300"}],"level":"info","msg":"starting cluster bootstrapping","time":"2026-11-23T00:27:19Z"}'
        - 'time="2026-11-23T01:52:04Z" level=info msg="starting cluster bootstrapping" action=bootstrap candidates="[{Voter vdb-a 172.29.0.4:8300}]"'
      no-match:
        - '{"action":"bootstrap","candidates":[{"Suffrage":0,"ID":"a","Address":"172.21.0.2:8300"},{"Suffrage":0,"ID":"b","Address":"172.21.0.3:8300"}],"level":"info","msg":"starting cluster bootstrapping","time":"2026-01-02T03:04:05Z"}'
        - 'time="2026-01-02T03:04:05Z" level=info msg="starting cluster bootstrapping" action=bootstrap candidates="[{Voter a 172.21.0.2:8300} {Voter b 172.21.0.3:8300}]"'

  - id: weaviate/raft/bootstrapped
    title: A node bootstrapped a new RAFT cluster
    severity: info
    match: 'starting cluster bootstrapping'
    where:
      action: '^bootstrap$'
      candidates: '^[{candidates}]$'
    versions: '>=1.25.0'
    identifies: true
    proves: This node had no RAFT state and tried to make a new cluster of exactly these candidates.
    proves-not: That the bootstrap succeeded or that all candidates took part.
    also:
      - weaviate/raft/bootstrapped-alone
    source: weaviate/weaviate cluster/bootstrap/bootstrap.go @v1.27.0 to @v1.39.0
    examples:
      match:
        - '{"action":"bootstrap","candidates":[{"Suffrage":0,"ID":"vdb-a","Address":"192.168.240.6:8300"},{"Suffrage":0,"ID":"vdb-b","Address":"192.168.240.5:8300"},{"Suffrage":0,"ID":"vdb-c","Address":"192.168.240.2:8300"}],"level":"info","msg":"starting cluster bootstrapping","time":"2026-11-23T01:47:54Z"}'
        - 'time="2026-11-23T01:52:04Z" level=info msg="starting cluster bootstrapping" action=bootstrap candidates="[{Voter vdb-a 172.29.0.4:8300}]"'
      no-match:
        - '{"action":"bootstrap","level":"info","msg":"notified peers this node is ready to join as voter","servers":{"node1":"172.21.0.4:8300"},"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/caught-up
    title: A node has replayed its RAFT log and reloads its collections
    severity: info
    match: 'reloading local DB as RAFT and local DB are now caught up'
    versions: '>=1.25.0'
    identifies: true
    proves: The schema of this node has reached the state that it had on disk.
    proves-not: That it is equal to the schema of other nodes.
    source: weaviate/weaviate cluster/store.go @v1.27.0
    examples:
      match:
        - '{"last_store_log_applied_index":3,"level":"info","log_index":3,"log_name":"LogCommand","log_type":0,"msg":"reloading local DB as RAFT and local DB are now caught up","time":"2026-11-23T00:25:43Z"}'
      no-match:
        - '{"level":"info","msg":"loading local db","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/collection-count-failed
    title: The number of collections could not be queried
    severity: warning
    match: 'could not query the collections count'
    versions: '>=1.25.0'
    identifies: true
    proves: Creating a collection failed because the leader could not be asked.
    proves-not: 'Why: see the error.'
    check: Run `logtriage cluster` to see whether there is a leader, and which nodes do not answer.
    source: weaviate/weaviate usecases/schema/class.go @v1.32.5
    examples:
      match:
        - '{"error":"failed to execute query: leader not found","level":"error","msg":"could not query the collections count","time":"2026-11-23T00:17:31Z"}'
      no-match:
        - '{"level":"warning","msg":"query: failed to find leader after retries: leader not found","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/command-invalid
    title: A RAFT entry is not a schema command
    severity: neutral
    match: 'not a valid command'
    versions: '>=1.25.0'
    services: [weaviate]
    proves: An entry of another kind was skipped.
    proves-not: A fault.
    source: weaviate/weaviate cluster/store_apply.go @v1.27.0
    examples:
      match:
        - '{"index":3,"level":"warning","msg":"not a valid command","time":"2026-01-02T03:04:05Z","type":2}'
      no-match:
        - '{"level":"error","msg":"unknown command","time":"2026-01-02T03:04:05Z","type":300}'

  - id: weaviate/raft/command-undecodable
    title: A node could not read a RAFT command
    severity: error
    match: 'decode command'
    where:
      level: 'error'
    versions: '>=1.25.0'
    services: [weaviate]
    proves: An entry of the log is damaged or of another version.
    proves-not: Which of the two.
    check: >-
      Stop the node and copy its data folder before you change anything. Then check whether a newer version has run on
      this data, and whether the disk was full.
    source: weaviate/weaviate cluster/store_apply.go @v1.27.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"decode command","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/configuration-empty
    title: A node found no RAFT configuration on its disk
    severity: info
    match: 'initial configuration'
    where:
      servers: '^[[]]$'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: This node belongs to no RAFT cluster yet.
    proves-not: 'That anything was lost: this is what a first start shows.'
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","index":0,"level":"info","msg":"initial configuration","servers":"[[]]","time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="initial configuration" action=raft index=0 servers="[[]]"'
      no-match:
        - '{"action":"raft","index":7,"level":"info","msg":"initial configuration","servers":"[[{Suffrage:Voter ID:a Address:172.21.0.2:8300}]]","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/configuration-on-disk-alone
    title: The RAFT configuration on disk has one member
    severity: info
    match: 'initial configuration'
    where:
      servers: '^[[{{Suffrage:{suffrage:word} ID:{node} Address:{address}}}]]$'
    unless:
      - '}} {{Suffrage:'
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: This node has been the only member of its RAFT configuration until now.
    proves-not: That it should have had peers.
    also:
      - weaviate/raft/configuration-on-disk
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0; recordings full-seed-with-app@1.32.5, naive-raft-fix@1.32.5
    examples:
      match:
        - '{"action":"raft","index":1,"level":"info","msg":"initial configuration","servers":"[[{Suffrage:Voter ID:node2 Address:172.20.0.2:8300}]]","time":"2026-11-23T00:27:43Z"}'
      no-match:
        - '{"action":"raft","index":7,"level":"info","msg":"initial configuration","servers":"[[{Suffrage:Voter ID:a Address:172.21.0.2:8300} {Suffrage:Voter ID:b Address:172.21.0.3:8300}]]","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/configuration-on-disk
    title: The RAFT configuration that a node found on its disk
    severity: info
    match: 'initial configuration'
    where:
      servers: '[[{{{servers}}}]]'
      index: '^{index:int}$'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: These members, under these names, are in the RAFT configuration that this node keeps from before.
    proves-not: That these members still exist or that others agree.
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0; recording rolling-restart@1.32.5
    examples:
      match:
        - '{"action":"raft","index":1,"level":"info","msg":"initial configuration","servers":"[[{Suffrage:Voter ID:node1 Address:192.168.64.2:8300} {Suffrage:Voter ID:node3 Address:192.168.64.3:8300} {Suffrage:Voter ID:node2 Address:192.168.64.4:8300}]]","time":"2026-11-23T00:25:41Z"}'
      no-match:
        - '{"action":"raft","index":0,"level":"info","msg":"initial configuration","servers":"[[]]","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/configuration-updated
    title: The RAFT leader changed the list of members
    severity: info
    match: 'updating configuration'
    where:
      server-id: '^{node:word}$'
      servers: '[[{{{servers}}}]]'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: The new configuration of the cluster has exactly these members.
    proves-not: That the added member is reachable.
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","command":0,"level":"info","msg":"updating configuration","server-addr":"192.168.64.3:8300","server-id":"node3","servers":"[[{Suffrage:Voter ID:node1 Address:192.168.64.2:8300} {Suffrage:Voter ID:node3 Address:192.168.64.3:8300} {Suffrage:Voter ID:node2 Address:192.168.64.4:8300}]]","time":"2026-11-23T00:25:41Z"}'
      no-match:
        - '{"action":"raft","index":7,"level":"info","msg":"initial configuration","servers":"[[{Suffrage:Voter ID:a Address:172.21.0.2:8300}]]","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/configured-alone
    title: A node is configured with itself as the only RAFT member
    severity: info
    match: 'open cluster service'
    where:
      servers:
        - '^{{"{node}":{port:int}}}$'
        - '^map[{node}:{port:int}]$'
    unless:
      - '"servers":{{"{}":{first:int},"'
      - 'map[{}:{second:int} {}:{third:int}'
    versions: '>=1.25.0'
    proves: 'RAFT_JOIN of this node, set or by default, names one member: itself.'
    proves-not: That there are other nodes which it should have named, or that the cluster is split.
    also:
      - weaviate/raft/configured-servers
      - weaviate/raft/no-leader-in-time
    source: weaviate/weaviate usecases/config/environment.go parseRAFTConfig @v1.27.0; recordings seed-no-raft@1.32.5, abc-text-log-seed@1.27.27
    examples:
      match:
        - '{"level":"info","msg":"open cluster service","servers":{"node1":8300},"time":"2026-11-23T00:27:17Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="open cluster service" servers="map[vdb-a:8300]"'
      no-match:
        - '{"level":"info","msg":"open cluster service","servers":{"node1":8300,"node2":8300},"time":"2026-01-02T03:04:05Z"}'
        - 'time="2026-01-02T03:04:05Z" level=info msg="open cluster service" servers="map[node1:8300 node2:8300 node3:8300]"'

  - id: weaviate/raft/configured-servers
    title: The RAFT members that this node was configured with
    severity: info
    match: 'open cluster service'
    where:
      servers:
        - '^{{{servers}}}$'
        - '^map[{servers}]$'
    versions: '>=1.25.0'
    identifies: true
    proves: RAFT_JOIN, as this node understood it, names exactly these members.
    proves-not: That these members exist or were reached.
    also:
      - weaviate/raft/configured-alone
      - weaviate/raft/no-leader-in-time
    source: weaviate/weaviate cluster/service.go @v1.27.0; recordings of every version from 1.27.27 on
    examples:
      match:
        - '{"level":"info","msg":"open cluster service","servers":{"vdb-a":8300,"vdb-b":8300,"vdb-c":8300},"time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="open cluster service" servers="map[vdb-a:8300]"'
      no-match:
        - '{"address":"172.21.0.2:8301","level":"info","msg":"starting cloud rpc server ...","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/database-restore-failed
    title: A node could not load its database at startup
    severity: error
    match:
      - 'cannot restore database'
      - 'error restoring database'
    versions: '>=1.25.0'
    services: [weaviate]
    proves: A collection or shard failed to load, and the node does not become ready.
    proves-not: 'Which one: see the error.'
    check: >-
      Read the reason at the end of the line, such as a denied permission, a full disk or a lock. Stop the node and
      copy its data folder before you change any file in it.
    source: weaviate/weaviate cluster/store.go @v1.27.0
    examples:
      match:
        - '{"level":"error","msg":"cannot restore database","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"error","msg":"error restoring database","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"waiting for database to be restored","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/distributed-task-failed
    title: A distributed task failed
    severity: warning
    match:
      - 'failed to start distributed task'
      - 'failed to clean up distributed task'
      - 'failed to clean up local distributed task state'
      - 'distributed task transitioned to FAILED'
      - 'OnTaskCompleted failed'
      - 'failed to mark distributed task'
      - 'failed to record distributed task'
    versions: '>=1.31.0'
    proves: A background task of the whole cluster failed or is retried.
    proves-not: That data is affected.
    check: Read the reason in the line, and start the operation again once it is resolved.
    source: weaviate/weaviate cluster/distributedtask/scheduler.go @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"failed to start distributed task","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to clean up distributed task","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to clean up local distributed task state","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"distributed task transitioned to FAILED","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"OnTaskCompleted failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to mark distributed task","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"failed to record distributed task","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/distributed-tasks-unavailable
    title: Distributed tasks could not be listed
    severity: info
    match:
      - 'failed to list distributed tasks'
      - 'initial distributed task listing failed; bootstrap deferred to first successful tick: {reason:rest}'
      - 'searchable-blockmax repair: task list unavailable, on-disk seeding only: {reason:rest}'
      - 'reindex orphan audit: DTM list unavailable after {reason:rest}'
      - 'reindex orphan audit: builder failed; skipping startup audit'
    identifies: true
    proves: The leader could not be queried for a background task; it is retried or skipped.
    proves-not: That data is affected.
    also:
      - weaviate/raft/leader-query-canceled
      - weaviate/raft/unknown-command-reported
    source: weaviate/weaviate cluster/distributedtask @v1.39.0; recording mixed-versions@1.39.0
    examples:
      match:
        - '{"level":"error","msg":"failed to list distributed tasks: list distributed tasks: failed to execute query: rpc error: code = Internal desc = unknown command type 300: consider upgrading to newer version","time":"2026-11-23T00:56:29Z"}'
        - '{"level":"warning","msg":"initial distributed task listing failed; bootstrap deferred to first successful tick: list distributed tasks: failed to execute query: rpc error: code = Canceled desc = context canceled","time":"2026-11-23T00:47:40Z"}'
        - '{"level":"warning","msg":"searchable-blockmax repair: task list unavailable, on-disk seeding only: failed to execute query: rpc error: code = Internal desc = unknown command type 300: consider upgrading to newer version","time":"2026-11-23T00:56:29Z"}'
        - '{"action":"reindex_orphan_audit","level":"error","msg":"reindex orphan audit: DTM list unavailable after 60s; skipping startup audit. Orphans from a prior restore (if any) will be picked up by the next process restart: failed to execute query: rpc error: code = Internal desc = unknown command type 300: consider upgrading to newer version","time":"2026-11-23T00:56:31Z"}'
      no-match:
        - '{"level":"info","msg":"reindex orphan audit: complete (status=ran scanned=0 orphans=0 cleaned=0 failed=0)","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/duplicate-vote-request
    title: A node got the same RAFT vote request twice
    severity: info
    match:
      - 'duplicate requestVote from'
      - 'duplicate requestVote for same term'
    proves: >-
      A candidate asked again in the same term; a node that connects to itself under an old address of a
      peer shows it too.
    proves-not: A fault.
    source: weaviate/weaviate hashicorp/raft raft.go v1.7.2; recording safe-repair@1.39.0
    examples:
      match:
        - '{"action":"raft","candidate":"192.168.96.2:8300","level":"warning","msg":"duplicate requestVote from","time":"2026-11-23T00:30:33Z"}'
        - '{"action":"raft","level":"info","msg":"duplicate requestVote for same term","term":3,"time":"2026-11-23T00:30:33Z"}'
      no-match:
        - '{"action":"raft","level":"warning","msg":"rejecting vote request since we have a leader","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/election-started
    title: A node starts a RAFT election
    severity: neutral
    match:
      - match: 'heartbeat timeout reached, starting election'
        role: noise
        meaning: Each first start and each change of the leader begins with an election.
      - match: 'pre-vote successful, starting election'
        role: noise
        meaning: Each first start and each change of the leader begins with an election.
      - 'entering candidate state'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: This node heard of no leader for the heartbeat timeout.
    proves-not: 'A fault: the later leader logs it at every first start.'
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","last-leader-addr":"","last-leader-id":"","level":"warning","msg":"heartbeat timeout reached, starting election","time":"2026-11-23T01:47:55Z"}'
        - 'time="2026-11-23T01:52:05Z" level=warning msg="heartbeat timeout reached, starting election" action=raft last-leader-addr= last-leader-id='
        - '{"action":"raft","level":"info","msg":"pre-vote successful, starting election","refused":0,"tally":2,"term":2,"time":"2026-11-23T01:47:55Z","votesNeeded":2}'
        - 'time="2026-11-23T01:52:05Z" level=info msg="pre-vote successful, starting election" action=raft refused=0 tally=1 term=2 votesNeeded=1'
        - 'time="2026-11-23T01:52:05Z" level=info msg="entering candidate state" action=raft node="Node at 172.29.0.4:8300 [Candidate]" term=2'
      no-match:
        - '{"action":"raft","level":"warning","msg":"heartbeat timeout reached, not part of a stable configuration or a non-voter, not triggering a leader election","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/election-timeout
    title: A RAFT election ended without a majority
    severity: warning
    match: 'Election timeout reached, restarting election'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: This node asked for votes and did not get a majority in time.
    proves-not: 'That quorum is lost: one or two such rounds also happen in a rolling restart.'
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","level":"warning","msg":"Election timeout reached, restarting election","time":"2026-11-23T00:12:19Z"}'
      no-match:
        - '{"action":"raft","last-leader-addr":"","last-leader-id":"","level":"warning","msg":"heartbeat timeout reached, starting election","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/election-won-alone
    title: A node won a RAFT election with its own vote only
    severity: info
    match: 'election won'
    where:
      tally: '^1$'
      term: '^{term:int}$'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: 'This node''s RAFT configuration has one voter: itself.'
    proves-not: 'That other nodes are in other clusters: they may be non-voters of this one, or there may be none.'
    also:
      - weaviate/raft/election-won
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","level":"info","msg":"election won","tally":1,"term":2,"time":"2026-11-23T00:27:20Z"}'
        - 'time="2026-11-23T01:52:05Z" level=info msg="election won" action=raft tally=1 term=2'
      no-match:
        - '{"action":"raft","level":"info","msg":"election won","tally":2,"term":3,"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/election-won
    title: A node won a RAFT election
    severity: info
    match: 'election won'
    where:
      tally: '^{tally:int}$'
      term: '^{term:int}$'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: The logged number of voters, including itself, voted for this node in this term.
    proves-not: How many voters the configuration has.
    also:
      - weaviate/raft/election-won-alone
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","level":"info","msg":"election won","tally":2,"term":2,"time":"2026-11-23T01:47:55Z"}'
        - 'time="2026-11-23T01:52:05Z" level=info msg="election won" action=raft tally=1 term=2'
      no-match:
        - '{"action":"raft","level":"info","msg":"pre-vote successful, starting election","refused":0,"tally":1,"term":2,"time":"2026-01-02T03:04:05Z","votesNeeded":1}'

  - id: weaviate/raft/entries-resent
    title: The RAFT leader sends older entries to a follower
    severity: neutral
    match: 'appendEntries rejected, sending older logs'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: A follower lacked earlier entries, and the leader goes back in its log.
    proves-not: 'A fault: it is normal when a node joins or comes back.'
    source: hashicorp/raft replication.go v1.7.2
    examples:
      match:
        - '{"action":"raft","level":"warning","msg":"appendEntries rejected, sending older logs","next":1,"peer":{"Suffrage":0,"ID":"node1","Address":"172.23.0.2:8300"},"time":"2026-11-23T00:48:53Z"}'
      no-match:
        - '{"action":"raft","error":"EOF","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"node3","Address":"172.21.0.4:8300"},"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/fallback-address
    title: RAFT uses the last known address of a member that gossip does not know
    severity: warning
    match: 'unable to get address for server, using fallback address'
    where:
      id: '^{node:word}$'
      fallback: '^{address:word}$'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: >-
      This member is not in the gossip list of this node; its old address is used, which may belong to
      another container now.
    proves-not: That the member is down.
    also:
      - weaviate/raft/peer-not-in-gossip
    check: Check that the named member runs, and still has the CLUSTER_HOSTNAME under which it joined.
    source: hashicorp/raft net_transport.go v1.7.2; recording class-created-while-node-down@1.39.0
    examples:
      match:
        - '{"action":"raft-net","error":"could not resolve server id node3","fallback":"172.19.0.4:8300","id":"node3","level":"warning","msg":"unable to get address for server, using fallback address","time":"2026-11-23T00:47:40Z"}'
      no-match:
        - '{"action":"raft","error":"EOF","level":"error","msg":"failed to heartbeat to","peer":"172.21.0.4:8300","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/follower-stream-failed
    title: The RAFT leader could not stream entries to a follower
    severity: warning
    match:
      - 'failed to pipeline appendEntries'
      - 'installSnapshot rejected to'
      - 'failed to receive whole snapshot'
      - 'failed to copy snapshot'
    where:
      action: '^raft'
    versions: '>=1.25.0'
    proves: Handing entries or a snapshot to a member failed at this moment.
    proves-not: That the member is down.
    check: See with `docker ps --all` whether the peer in the line runs. If it does, read its log at the same time.
    source: weaviate/weaviate hashicorp/raft replication.go v1.7.2
    examples:
      match:
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"failed to pipeline appendEntries","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"installSnapshot rejected to","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"failed to receive whole snapshot","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"failed to copy snapshot","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/follower
    title: A node is a RAFT follower
    severity: neutral
    match: 'entering follower state'
    unless:
      - '"@module"'
      - '.raft: '
    proves: This node is not a leader at this moment.
    proves-not: 'That it has a leader: the address in the line is empty when it has none.'
    source: weaviate/weaviate hashicorp/raft raft.go v1.7.2
    examples:
      match:
        - '{"action":"raft","follower":{},"leader-address":"","leader-id":"","level":"info","msg":"entering follower state","time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="entering follower state" action=raft follower="Node at 172.29.0.4:8300 [Follower]" leader-address= leader-id='
      no-match:
        - '{"action":"raft","leader":{},"level":"info","msg":"entering leader state","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/follows-leader
    title: A node follows a RAFT leader
    severity: info
    match: 'entering follower state'
    where:
      leader-id: '^{leader:word}$'
      leader-address: '^{address:word}$'
    versions: '>=1.25.0'
    ends:
      - weaviate/raft/leader-not-found
      - weaviate/raft/voters-unresolvable
      - weaviate/raft/quorum-lost-stepping-down
      - weaviate/raft/election-timeout
      - weaviate/raft/no-known-peers
      - weaviate/raft/pre-vote-failed
      - weaviate/raft/vote-request-failed
      - weaviate/raft/no-leader-in-time
      - weaviate/api/request-without-leader
      - weaviate/api/schema-read-no-leader
    proves: At this moment the node knew this leader.
    proves-not: That all nodes know the same one.
    also:
      - weaviate/raft/follower
    source: weaviate/weaviate hashicorp/raft raft.go v1.7.2
    examples:
      match:
        - '{"action":"raft","follower":{},"leader-address":"192.168.64.2:8300","leader-id":"node1","level":"info","msg":"entering follower state","time":"2026-11-23T00:25:43Z"}'
      no-match:
        - '{"action":"raft","follower":{},"leader-address":"","leader-id":"","level":"info","msg":"entering follower state","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/fqdn-unresolvable
    title: The DNS name of a RAFT member cannot be resolved
    severity: warning
    match: 'raft fqdn lookup configured but unable to resolve node {node:word} to an IP'
    versions: '>=1.25.15 <1.30.0'
    proves: RAFT_ENABLE_FQDN_RESOLVER is on, and the name of this node has no address.
    proves-not: That the node is down.
    check: Check that the member runs, and that its node name with RAFT_FQDN_RESOLVER_TLD resolves from this container.
    source: weaviate/weaviate cluster/resolver @v1.27.27
    examples:
      match:
        - '{"level":"warning","msg":"raft fqdn lookup configured but unable to resolve node docs to an IP","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/heartbeat-failed
    title: The RAFT leader cannot send heartbeats to a follower
    severity: warning
    match: 'failed to heartbeat to'
    where:
      peer: '^{peer:word}$'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: At this moment the leader could not reach the member at this address.
    proves-not: 'Why, and whether the member is stopped: in a rolling restart this lasts some seconds.'
    source: hashicorp/raft replication.go v1.7.2
    examples:
      match:
        - '{"action":"raft","backoff time":10000000,"error":"EOF","level":"error","msg":"failed to heartbeat to","peer":"192.168.64.3:8300","time":"2026-11-23T00:25:33Z"}'
      no-match:
        - '{"action":"raft","error":"EOF","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"node3","Address":"172.21.0.4:8300"},"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/incoming-not-raft
    title: A program that is not a RAFT peer connected to the RAFT port
    severity: warning
    match: 'failed to decode incoming command'
    where:
      error:
        - 'unknown rpc type {type:int}'
        - 'msgpack decode error {reason:rest}'
    proves: Bytes that are not a RAFT message arrived on the RAFT port.
    proves-not: 'Harm: a probe or scanner does it too.'
    check: Find out who has the sender's address. If it is a node, compare its ports with those of the others.
    source: weaviate/weaviate hashicorp/raft net_transport.go v1.7.2
    examples:
      match:
        - '{"action":"raft-net","error":"unknown rpc type 71","level":"error","msg":"failed to decode incoming command","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"raft-net","error":"transport shutdown","level":"error","msg":"failed to decode incoming command","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/incoming-stream-ended
    title: A RAFT connection from a peer ended
    severity: neutral
    match:
      - 'failed to decode incoming command'
      - 'failed to flush response'
    where:
      error:
        - 'transport shutdown'
        - 'connection reset by peer'
        - 'broken pipe'
        - 'EOF'
        - 'closed network connection'
        - 'i/o timeout'
    proves: A peer closed its connection, usually because it or this node stops.
    proves-not: A fault.
    source: weaviate/weaviate hashicorp/raft net_transport.go v1.7.2; recording rolling-restart@1.32.5
    examples:
      match:
        - '{"action":"raft-net","error":"transport shutdown","level":"error","msg":"failed to decode incoming command","time":"2026-11-23T00:59:35Z"}'
        - '{"action":"raft-net","error":"write tcp 172.30.0.3:8300-\u003e172.30.0.4:44960: write: broken pipe","level":"error","msg":"failed to flush response","time":"2026-11-23T00:12:08Z"}'
      no-match:
        - '{"action":"raft","error":"EOF","level":"error","msg":"failed to heartbeat to","peer":"172.21.0.4:8300","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/join-attempt-refused
    title: A member did not accept a RAFT join request
    severity: neutral
    match: 'attempted to join and failed'
    where:
      status: '^{status:word}$'
    versions: '>=1.25.15'
    identifies: true
    proves: The asked member is not a leader (status 8), could not be reached (14) or did not answer in time (4).
    proves-not: 'A fault: followers always answer so.'
    source: weaviate/weaviate cluster/bootstrap/joiner.go @v1.27.0
    examples:
      match:
        - '{"level":"info","msg":"attempted to join and failed","remoteNode":"192.168.240.2:8300","status":8,"time":"2026-11-23T01:47:53Z"}'
        - 'time="2026-11-23T01:52:04Z" level=info msg="attempted to join and failed" remoteNode="172.29.0.4:8300" status=ResourceExhausted'
      no-match:
        - '{"level":"info","msg":"attempting to join","remoteNodes":{"node1":"172.21.0.4:8300"},"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/join-attempt-unreachable
    title: A member could not be reached to join its RAFT cluster
    severity: info
    match: 'attempted to join and failed'
    where:
      status:
        - '^14$'
        - '^Unavailable$'
      remoteNode: '^{address:word}$'
    versions: '>=1.25.15'
    proves: The member's RAFT RPC port did not answer on the port number that this node itself uses.
    proves-not: Whether the member is down, still starting, or uses another RAFT_INTERNAL_RPC_PORT.
    also:
      - weaviate/raft/join-attempt-refused
    source: weaviate/weaviate cluster/bootstrap/joiner.go @v1.27.0; recorded with unequal RAFT ports at 1.32.5
    examples:
      match:
        - '{"level":"info","msg":"attempted to join and failed","remoteNode":"192.168.16.3:8300","status":14,"time":"2026-11-23T00:12:09Z"}'
      no-match:
        - '{"level":"info","msg":"attempted to join and failed","remoteNode":"172.21.0.2:8300","status":8,"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/join-attempt
    title: A node asks to join a RAFT cluster
    severity: neutral
    match: 'attempting to join'
    versions: '>=1.25.0'
    proves: This node tried to join through these members.
    proves-not: Any result.
    source: weaviate/weaviate cluster/bootstrap/bootstrap.go @v1.27.0 to @v1.39.0
    examples:
      match:
        - '{"level":"info","msg":"attempting to join","remoteNodes":{"vdb-a":"192.168.240.6:8300","vdb-b":"192.168.240.5:8300","vdb-c":"192.168.240.2:8300"},"time":"2026-11-23T01:47:53Z"}'
        - 'time="2026-11-23T01:52:04Z" level=info msg="attempting to join" remoteNodes="map[vdb-a:172.29.0.4:8300]"'
      no-match:
        - '{"action":"bootstrap","leader":"172.21.0.4:8300","level":"info","msg":"successfully joined cluster","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/join-failed-nonvoter
    title: A node that is not among the RAFT voters looks for a cluster
    severity: warning
    match:
      - match: 'failed to join cluster'
        role: noise
        meaning: The first nodes to start try to join peers that are not running yet, and then retry.
    where:
      action: '^bootstrap$'
      voter: '^false$'
      servers:
        - '^{{{servers}}}$'
        - '^map[{servers}]$'
        - '^[{servers}]$'
    versions: '>=1.25.0'
    proves: >-
      This node is not among the first RAFT_BOOTSTRAP_EXPECT entries of RAFT_JOIN. It can join a
      cluster, but never starts one.
    proves-not: 'Why: it may be meant so, or its name may be missing or spelt otherwise in RAFT_JOIN.'
    also:
      - weaviate/raft/join-failed
    check: >-
      Check that RAFT_JOIN and RAFT_BOOTSTRAP_EXPECT are the same on all nodes, and that RAFT_JOIN has the
      CLUSTER_HOSTNAME of each node that should vote.
    source: weaviate/weaviate cluster/bootstrap/bootstrap.go @v1.27.0 to @v1.39.0; recording raft-join-name-mismatch@1.39.0
    examples:
      match:
        - '{"action":"bootstrap","error":"could not join a cluster from map[node1:172.26.0.4:8300 node2:172.26.0.3:8300]","level":"warning","msg":"failed to join cluster","servers":{"node1":"172.26.0.4:8300","node2":"172.26.0.3:8300"},"time":"2026-11-23T00:20:52Z","voter":false}'
      no-match:
        - '{"action":"bootstrap","error":"could not join a cluster from map[node1:172.21.0.2:8300]","level":"warning","msg":"failed to join cluster","servers":{"node1":"172.21.0.2:8300"},"time":"2026-01-02T03:04:05Z","voter":true}'

  - id: weaviate/raft/join-failed
    title: An attempt to join a RAFT cluster failed
    severity: info
    match:
      - 'failed to join cluster'
      - 'failed to join cluster, will notify next if voter'
    where:
      action: '^bootstrap$'
      servers:
        - '^{{{servers}}}$'
        - '^map[{servers}]$'
        - '^[{servers}]$'
      voter: '{voter:word}'
    versions: '>=1.25.0'
    identifies: true
    proves: At this moment none of the asked members was a leader that let this node in.
    proves-not: 'A fault: it is normal for some seconds at a first start. Only that it goes on for long means something.'
    source: weaviate/weaviate cluster/bootstrap/bootstrap.go @v1.27.0; every healthy recording from 1.27.27 on
    examples:
      match:
        - '{"action":"bootstrap","error":"could not join a cluster from map[vdb-a:192.168.240.6:8300 vdb-b:192.168.240.5:8300 vdb-c:192.168.240.2:8300]","level":"warning","msg":"failed to join cluster","servers":{"vdb-a":"192.168.240.6:8300","vdb-b":"192.168.240.5:8300","vdb-c":"192.168.240.2:8300"},"time":"2026-11-23T01:47:53Z","voter":true}'
        - 'time="2026-11-23T01:52:04Z" level=warning msg="failed to join cluster" action=bootstrap error="could not join a cluster from map[vdb-a:172.29.0.4:8300]" servers="map[vdb-a:172.29.0.4:8300]" voter=true'
      no-match:
        - '{"level":"info","msg":"attempted to join and failed","remoteNode":"172.21.0.2:8300","status":8,"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/join-list-invalid
    title: RAFT_JOIN has an entry that cannot be read
    severity: error
    match: 'parsing raft-join'
    where:
      level: 'fatal'
    versions: '>=1.25.0'
    proves: An entry of RAFT_JOIN has no usable port, and the process exited.
    proves-not: Which entry, unless the text names it.
    fix: Write each entry of RAFT_JOIN as NAME or NAME:PORT, separated by commas.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.25.0 and @v1.39.0
    examples:
      match:
        - '{"action":"startup","error":"expect integer as raft port: got x:: strconv.Atoi: parsing \"x\": invalid syntax","level":"fatal","msg":"parsing raft-join","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","level":"fatal","msg":"parsing raft-join [node1:x]: expect integer as raft port: got x:: strconv.Atoi: parsing \"x\": invalid syntax","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"open cluster service","servers":{"node1":8300},"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/join-names-unresolvable
    title: None of the names in RAFT_JOIN is a known node
    severity: error
    match: 'unable to resolve any node address to join'
    where:
      join_list:
        - '^{{{names}}}$'
        - '^map[{names}]$'
    versions: '>=1.25.15'
    identifies: true
    proves: At this moment no member that RAFT_JOIN names was known to gossip under that name.
    proves-not: Whether the names are wrong or the nodes have not been seen yet; when it repeats for more than some seconds the names do not match.
    source: weaviate/weaviate cluster/bootstrap/bootstrap.go @v1.27.0 to @v1.39.0; recorded with RAFT_JOIN holding service names at 1.32.5
    examples:
      match:
        - '{"action":"bootstrap","join_list":{"weaviate-0":8300,"weaviate-1":8300},"level":"warning","msg":"unable to resolve any node address to join","time":"2026-01-02T03:04:05Z"}'
        - 'time="2026-01-02T03:04:05Z" level=warning msg="unable to resolve any node address to join" action=bootstrap join_list="map[weaviate-0:8300 weaviate-1:8300]"'
      no-match:
        - '{"action":"cluster_attempt_join","level":"warning","msg":"specified hostname to join cluster cannot be resolved. This is fineif this is the first node of a new cluster, but problematic otherwise.","remote_hostname":"weaviate:7946","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/joined
    title: A node joined a RAFT cluster
    severity: info
    match: 'successfully joined cluster'
    where:
      action: '^bootstrap$'
      leader: '^{leader:word}$'
    versions: '>=1.25.0'
    ends:
      - weaviate/raft/join-failed
      - weaviate/raft/join-failed-nonvoter
      - weaviate/raft/notify-failed
      - weaviate/raft/notify-unreachable
      - weaviate/raft/notify-refused-not-a-voter
      - weaviate/raft/not-a-voter
      - weaviate/raft/join-names-unresolvable
      - weaviate/raft/join-attempt-unreachable
      - weaviate/raft/bootstrap-too-few-candidates
    proves: A leader at this address took this node into its cluster.
    proves-not: That the log of this node agrees with that of the leader.
    source: weaviate/weaviate cluster/bootstrap/bootstrap.go @v1.27.0 to @v1.39.0
    examples:
      match:
        - '{"action":"bootstrap","leader":"192.168.0.2:8300","level":"info","msg":"successfully joined cluster","time":"2026-11-23T00:56:14Z"}'
      no-match:
        - '{"action":"bootstrap","error":"could not join a cluster from map[]","level":"warning","msg":"failed to join cluster","servers":{},"time":"2026-01-02T03:04:05Z","voter":true}'

  - id: weaviate/raft/leader-elected
    title: A node became RAFT leader
    severity: info
    match: 'entering leader state'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    ends:
      - weaviate/raft/leader-not-found
      - weaviate/raft/voters-unresolvable
      - weaviate/raft/quorum-lost-stepping-down
      - weaviate/raft/election-timeout
      - weaviate/raft/no-known-peers
      - weaviate/raft/vote-request-failed
      - weaviate/raft/pre-vote-failed
      - weaviate/raft/bootstrap-too-few-candidates
      - weaviate/raft/no-leader-in-time
      - weaviate/api/request-without-leader
      - weaviate/api/schema-read-no-leader
      - weaviate/raft/collection-count-failed
    proves: This node was the RAFT leader of its own configuration from this moment on.
    proves-not: 'That all nodes follow it: every part of a split has a leader.'
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","leader":{},"level":"info","msg":"entering leader state","time":"2026-11-23T01:47:55Z"}'
        - 'time="2026-11-23T01:52:05Z" level=info msg="entering leader state" action=raft leader="Node at 172.29.0.4:8300 [Leader]"'
      no-match:
        - '{"action":"raft","follower":{},"leader-address":"","leader-id":"","level":"info","msg":"entering follower state","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/leader-found
    title: A node learned who the RAFT leader is
    severity: info
    match:
      - 'current Leader'
      - 'current leader'
    where:
      level: 'info'
    versions: '>=1.25.0'
    services: [weaviate]
    ends:
      - weaviate/raft/leader-not-found
      - weaviate/raft/voters-unresolvable
      - weaviate/raft/no-known-peers
      - weaviate/raft/election-timeout
      - weaviate/raft/pre-vote-failed
      - weaviate/raft/not-in-configuration
      - weaviate/raft/bootstrap-too-few-candidates
      - weaviate/raft/no-leader-in-time
      - weaviate/api/request-without-leader
      - weaviate/api/schema-read-no-leader
      - weaviate/raft/collection-count-failed
    proves: This node follows, or is, the leader at this address.
    proves-not: That all nodes know the same one.
    source: weaviate/weaviate cluster/store.go @v1.27.0 and @v1.39.0
    examples:
      match:
        - '{"address":"192.168.240.6:8300","level":"info","msg":"current Leader","time":"2026-11-23T01:47:55Z"}'
        - 'time="2026-11-23T01:52:05Z" level=info msg="current Leader" address="172.29.0.4:8300"'
        - '{"action":"leader_found","leader_address":"172.19.0.3:8300","level":"info","msg":"current leader","time":"2026-11-23T00:47:40Z"}'
      no-match:
        - '{"action":"raft","leader-address":"172.21.0.4:8300","leader-id":"node1","level":"info","msg":"entering follower state","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/leader-not-found
    title: A request failed because no RAFT leader was known
    severity: warning
    match:
      - 'apply: could not find leader: leader not found'
      - 'query: could not find leader: leader not found'
      - 'query: failed to find leader after retries: leader not found'
    in: message
    versions: '>=1.25.0'
    identifies: true
    proves: While this was logged the node knew no RAFT leader, so schema changes and consistent reads through it failed.
    proves-not: How long that lasted, or which nodes are unavailable.
    source: weaviate/weaviate cluster/raft_apply_endpoints.go, raft_query_endpoints.go @v1.32.0; recording quorum-lost@1.32.5
    examples:
      match:
        - '{"level":"warning","msg":"apply: could not find leader: leader not found","time":"2026-11-23T00:17:31Z"}'
        - '{"level":"warning","msg":"query: failed to find leader after retries: leader not found","time":"2026-11-23T00:17:31Z"}'
      no-match:
        - '{"level":"warning","msg":"query: failed to find leader after retries: context canceled","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"error","msg":"query: failed to query leader: rpc error: code = Canceled desc = context canceled","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/leader-query-canceled
    title: A query to the RAFT leader was cancelled
    severity: neutral
    match:
      - 'query: failed to find leader after retries: context canceled'
      - 'query: failed to query leader: rpc error: code = Canceled'
      - 'query: failed to query leader: context canceled'
      - 'initial distributed task listing failed; bootstrap deferred to first successful tick: list distributed tasks: failed to execute query: context canceled'
      - 'initial distributed task listing failed; bootstrap deferred to first successful tick: list distributed tasks: failed to execute query: rpc error: code = Canceled'
      - 'initial distributed task listing failed; bootstrap deferred to first successful tick: list distributed tasks: failed to execute query: leader not found'
    in: message
    versions: '>=1.25.0'
    proves: >-
      A background task or client stopped waiting; at startup this happens before the cluster has formed
      and is repeated later.
    proves-not: A fault.
    also:
      - weaviate/raft/distributed-tasks-unavailable
    source: recording healthy-raft@1.39.0
    examples:
      match:
        - '{"level":"warning","msg":"query: failed to find leader after retries: context canceled","time":"2026-11-23T00:47:40Z"}'
        - '{"leader":"172.19.0.3:8300","level":"error","msg":"query: failed to query leader: rpc error: code = Canceled desc = context canceled","time":"2026-11-23T00:47:40Z"}'
        - '{"level":"warning","msg":"initial distributed task listing failed; bootstrap deferred to first successful tick: list distributed tasks: failed to execute query: context canceled","time":"2026-11-23T00:56:14Z"}'
        - '{"level":"warning","msg":"initial distributed task listing failed; bootstrap deferred to first successful tick: list distributed tasks: failed to execute query: rpc error: code = Canceled desc = context canceled","time":"2026-11-23T00:47:40Z"}'
        - '{"leader":"172.21.0.2:8300","level":"error","msg":"query: failed to query leader: rpc error: code = Canceled desc = context canceled","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"warning","msg":"query: failed to find leader after retries: leader not found","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/leader-query-failed
    title: The RAFT leader did not answer a query
    severity: warning
    match:
      - 'query: failed to query leader: {reason:rest}'
      - 'query: failed to find leader after retries: {reason:rest}'
      - 'apply: could not find leader: {reason:rest}'
    in: message
    unless:
      - 'code = Canceled'
      - 'unknown command type'
      - 'context canceled'
      - 'leader not found'
    versions: '>=1.25.0'
    identifies: true
    proves: This node knows a leader, but the leader's RPC port gave this error.
    proves-not: 'That the leader is down: the cause is in the text.'
    check: See with `docker ps --all` whether the peer in the line runs. If it does, read its log at the same time.
    source: weaviate/weaviate cluster/raft_query_endpoints.go @v1.32.0
    examples:
      match:
        - '{"leader":"172.21.0.2:8300","level":"error","msg":"query: failed to query leader: rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while dialing: dial tcp 172.21.0.2:8301: connect: connection refused\"","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"query: failed to query leader: rpc error: code = Canceled desc = context canceled","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"error","msg":"query: failed to query leader: rpc error: code = Internal desc = unknown command type 300: consider upgrading to newer version","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/leadership-no-peer
    title: A stopping RAFT leader has no other voter to hand over to
    severity: info
    match: 'transferring leadership'
    where:
      error: 'cannot find peer'
    versions: '<1.31.17, >=1.32.0 <1.32.11, >=1.33.0 <1.33.1'
    proves: The RAFT configuration of this node has no other voter.
    proves-not: A fault on a single node; with several nodes it shows that they are not in one cluster.
    source: weaviate/weaviate cluster/service.go @v1.27.0; recording full-seed-with-app@1.32.5
    examples:
      match:
        - '{"error":"cannot find peer","level":"error","msg":"transferring leadership","time":"2026-11-23T00:27:43Z"}'
      no-match:
        - '{"level":"info","msg":"transferring leadership to another server","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/leadership-transfer-failed
    title: A stopping RAFT leader could not hand over
    severity: info
    match: 'transferring leadership'
    where:
      level: 'error'
      error: '{reason:rest}'
    unless: 'cannot find peer'
    versions: '>=1.25.0'
    proves: The leader stopped without handing over, so the others must elect one.
    proves-not: A lasting fault.
    source: weaviate/weaviate cluster/service.go @v1.27.0
    examples:
      match:
        - '{"error":"leadership transfer timeout","level":"error","msg":"transferring leadership","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"error":"cannot find peer","level":"error","msg":"transferring leadership","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/leadership-transferred
    title: A stopping RAFT leader handed over
    severity: neutral
    match:
      - 'transferring leadership to another server'
      - 'successfully transferred leadership to another server'
    proves: The leader stopped cleanly and gave leadership away first.
    proves-not: A fault.
    source: weaviate/weaviate cluster/service.go @v1.27.0
    examples:
      match:
        - '{"level":"info","msg":"transferring leadership to another server","time":"2026-11-23T00:27:43Z"}'
        - '{"level":"info","msg":"successfully transferred leadership to another server","time":"2026-11-23T00:09:36Z"}'
      no-match:
        - '{"error":"cannot find peer","level":"error","msg":"transferring leadership","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/log-conflict-cleared
    title: A follower deleted RAFT entries that its leader does not have
    severity: warning
    match: 'clearing log suffix'
    where:
      from: '^{from:int}$'
      to: '^{to:int}$'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: Entries from this index on were only in the log of this node and were removed.
    proves-not: 'That schema was lost: after a change of leader it can be an entry that was never confirmed; after joining formerly separate clusters it is foreign state.'
    source: hashicorp/raft raft.go v1.7.2; recordings upgrade-of-a-split-b@1.32.5, repair-merged-diverged@1.32.5
    examples:
      match:
        - '{"action":"raft","from":3,"level":"warning","msg":"clearing log suffix","time":"2026-11-23T01:23:56Z","to":5}'
      no-match:
        - '{"action":"raft","error":"log not found","last-index":0,"level":"warning","msg":"failed to get previous log","previous-index":6,"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/log-entry-missing
    title: A node does not find an entry of its RAFT log
    severity: warning
    match:
      - 'failed to get log'
      - 'failed to get log entry'
      - 'skipping application of old log'
    where:
      action: '^raft'
    versions: '>=1.25.0'
    proves: An entry that was asked for is not in the log any more, or not readable.
    proves-not: 'That it is lost: older entries are replaced by a snapshot.'
    check: >-
      Read the reason in the line, and run `logtriage cluster` to see whether this node's schema differs from the
      others.
    source: weaviate/weaviate hashicorp/raft raft.go v1.7.2
    examples:
      match:
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"failed to get log","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"failed to get log entry","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"skipping application of old log","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/log-term-mismatch
    title: The RAFT log of a follower disagrees with its leader
    severity: warning
    match: 'previous log term mis-match'
    where:
      ours: '^{ours:int}$'
      remote: '^{remote:int}$'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: At one index this node holds an entry of another term than its leader.
    proves-not: 'That entries were lost: that line follows when they are cleared.'
    check: >-
      Read the reason in the line, and run `logtriage cluster` to see whether this node's schema differs from the
      others.
    source: hashicorp/raft raft.go v1.7.2; recording repair-merged-diverged@1.32.5
    examples:
      match:
        - '{"action":"raft","level":"warning","msg":"previous log term mis-match","ours":2,"remote":3,"time":"2026-11-23T01:23:56Z"}'
      no-match:
        - '{"action":"raft","from":3,"level":"warning","msg":"clearing log suffix","time":"2026-01-02T03:04:05Z","to":5}'

  - id: weaviate/raft/meta-store-failed
    title: A node could not open its RAFT store and exited
    severity: error
    match:
      - 'could not open cloud meta store: {reason:rest}'
      - 'open raft store: {reason:rest}'
      - 'could not open cloud meta store'
    versions: '>=1.25.0'
    identifies: true
    proves: The process of this node exited because its RAFT store could not be opened or no cluster was reached.
    proves-not: 'Which of the two: see the error.'
    also:
      - weaviate/raft/bootstrap-timeout
      - weaviate/raft/store-corrupt
    check: Read the reason at the end of the line. If no cluster was found, check that the other nodes of RAFT_JOIN run.
    source: weaviate/weaviate adapters/handlers/rest/configure_api.go @v1.32.0 (field error) and @v1.39.0 (in the message)
    examples:
      match:
        - '{"action":"startup","error":"open raft store: initialize raft store: bolt db: invalid database","level":"fatal","msg":"could not open cloud meta store","time":"2026-11-23T00:22:44Z"}'
        - '{"action":"startup","level":"fatal","msg":"could not open cloud meta store: open raft store: initialize raft store: bolt db: invalid database","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","error":"bootstrap: context deadline exceeded","level":"fatal","msg":"could not open cloud meta store","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"closing data store ...","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/metadata-only
    title: A node takes part in RAFT without holding data
    severity: info
    match:
      - 'skipping reload DB from schema as the node is metadata only'
      - 'Not loading local DB as the node is metadata only'
    versions: '>=1.25.0'
    identifies: true
    proves: RAFT_METADATA_ONLY_VOTERS is on and this node is a voter.
    proves-not: A fault.
    source: weaviate/weaviate cluster/store.go @v1.27.0
    examples:
      match:
        - '{"level":"info","msg":"skipping reload DB from schema as the node is metadata only","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"info","msg":"Not loading local DB as the node is metadata only","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"loading local db","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/migration-failed
    title: The pre-RAFT schema could not be migrated
    severity: error
    match: 'migrate from old schema'
    where:
      level: 'error'
    versions: '>=1.25.0'
    services: [weaviate]
    proves: This node was leader and failed to take over the old schema.
    proves-not: 'That the old schema is lost: it is still on disk.'
    check: >-
      Read the reason in the line, and run `logtriage cluster` to see whether this node's schema differs from the
      others.
    source: weaviate/weaviate cluster/store.go @v1.25.0
    examples:
      match:
        - '{"error":"context canceled","level":"error","msg":"migrate from old schema","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"starting migration from old schema","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/migration-started
    title: A RAFT leader with an empty schema looked for a pre-RAFT schema
    severity: neutral
    match:
      - 'starting migration from old schema'
      - 'legacy schema is empty, nothing to migrate'
      - 'migration from the old schema has been successfully completed'
    where:
      level: 'info'
    versions: '>=1.25.0'
    proves: This node was RAFT leader with an empty schema at this moment.
    proves-not: That there was a schema to migrate. On more than one node it means more than one leader.
    source: weaviate/weaviate cluster/store.go @v1.25.0
    examples:
      match:
        - '{"level":"info","msg":"starting migration from old schema","time":"2026-11-23T00:25:30Z"}'
        - 'time="2026-11-23T01:52:05Z" level=info msg="starting migration from old schema"'
        - '{"level":"info","msg":"legacy schema is empty, nothing to migrate","time":"2026-11-23T00:25:30Z"}'
        - 'time="2026-11-23T01:52:05Z" level=info msg="legacy schema is empty, nothing to migrate"'
        - 'time="2026-11-23T01:52:05Z" level=info msg="migration from the old schema has been successfully completed"'
      no-match:
        - '{"error":"x","level":"error","msg":"migrate from old schema","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/newer-leader
    title: A RAFT leader stepped down for a newer one
    severity: info
    match:
      - 'new leader elected, stepping down'
      - 'peer sees incorrect leader'
    where:
      action: '^raft'
    versions: '>=1.25.0'
    proves: Another member became leader.
    proves-not: A fault.
    source: weaviate/weaviate hashicorp/raft raft.go v1.7.2
    examples:
      match:
        - '{"action":"raft","level":"warning","msg":"new leader elected, stepping down","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","level":"warning","msg":"peer sees incorrect leader","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/newer-term
    title: A RAFT leader found a member with a newer term
    severity: info
    match: 'peer has newer term, stopping replication'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: This leader was outdated and stepped down.
    proves-not: 'A fault: it happens at a change of leader.'
    source: hashicorp/raft replication.go v1.7.2
    examples:
      match:
        - '{"action":"raft","level":"error","msg":"peer has newer term, stopping replication","peer":{"Suffrage":0,"ID":"node2","Address":"172.23.0.2:8300"},"time":"2026-11-23T00:53:35Z"}'
      no-match:
        - '{"action":"raft","level":"info","msg":"aborting pipeline replication","peer":{"Suffrage":0,"ID":"node3","Address":"172.21.0.4:8300"},"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/no-known-peers
    title: A node has no RAFT configuration yet and holds no election
    severity: info
    match:
      - match: 'no known peers, aborting election'
        role: noise
        meaning: A node logs this at its first start, before it has discovered its peers.
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: When the timer fired this node belonged to no RAFT cluster.
    proves-not: 'A fault: it is normal for some seconds at a first start.'
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","level":"warning","msg":"no known peers, aborting election","time":"2026-11-23T01:47:53Z"}'
        - 'time="2026-11-23T01:52:03Z" level=warning msg="no known peers, aborting election" action=raft'
      no-match:
        - '{"action":"raft","level":"warning","msg":"not part of stable configuration, aborting election","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/no-leader-in-time
    title: A node started RAFT but found no leader within a minute
    severity: warning
    match: 'open cluster service'
    versions: '>=1.25.0'
    sequence: {without: ['current Leader', 'current leader', 'Current Leader'], within: 60s}
    proves: For at least a minute after this start the node knew no RAFT leader.
    proves-not: That it never does.
    also:
      - weaviate/raft/configured-alone
      - weaviate/raft/configured-servers
    check: Run `logtriage cluster` to see whether there is a leader, and which nodes do not answer.
    source: weaviate/weaviate cluster/service.go @v1.27.0; recordings expect-3-only-2-nodes@1.32.5, raft-ports-differ@1.39.0
    examples:
      match:
        - '{"level":"info","msg":"open cluster service","servers":{"vdb-a":8300,"vdb-b":8300,"vdb-c":8300},"time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="open cluster service" servers="map[vdb-a:8300]"'
      no-match:
        - '{"address":"172.21.0.2:8301","level":"info","msg":"starting cloud rpc server ...","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/no-state-on-disk
    title: A node started without RAFT state on its disk
    severity: info
    match: 'raft init'
    where:
      hasState: '^false$'
    versions: '>=1.25.15'
    identifies: true
    proves: 'The data path of this node held no RAFT state: this is its first start there, or the data is gone.'
    proves-not: That anything was lost.
    source: weaviate/weaviate cluster/service.go @v1.27.0; every first start in the recordings
    examples:
      match:
        - '{"hasState":false,"level":"info","msg":"raft init","time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="raft init" hasState=false'
      no-match:
        - '{"hasState":true,"level":"info","msg":"raft init","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/node-constructed
    title: The state of a node's RAFT log at startup
    severity: info
    match:
      - 'raft node constructed'
      - 'raft node'
    where:
      raft_last_index: '^{last_index:int}$'
      raft_applied_index: '^{applied_index:int}$'
    versions: '>=1.25.0'
    identifies: true
    proves: These are the last entries of the RAFT log and of the schema that this node had on disk.
    proves-not: That they are complete.
    source: weaviate/weaviate cluster/store.go @v1.27.0
    examples:
      match:
        - '{"last_snapshot_index":0,"last_store_applied_index_on_start":0,"level":"info","msg":"raft node constructed","raft_applied_index":0,"raft_last_index":0,"time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="raft node constructed" last_snapshot_index=0 last_store_applied_index_on_start=0 raft_applied_index=0 raft_last_index=0'
      no-match:
        - '{"level":"info","metadata_only_voters":false,"msg":"construct a new raft node","name":"node1","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/node-name
    title: The RAFT name of a node
    severity: info
    match: 'construct a new raft node'
    where:
      name: '^{node:word}$'
    versions: '>=1.25.0'
    identifies: true
    proves: This node uses this name for RAFT, gossip and the placement of shards.
    proves-not: 'That the name is fixed: an unset CLUSTER_HOSTNAME gives the container id.'
    source: weaviate/weaviate cluster/store.go @v1.27.0
    examples:
      match:
        - '{"level":"info","metadata_only_voters":false,"msg":"construct a new raft node","name":"vdb-a","time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="construct a new raft node" metadata_only_voters=false name=vdb-a'
      no-match:
        - '{"level":"info","msg":"raft node constructed","raft_applied_index":0,"raft_last_index":0,"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/node-ready
    title: A node has finished starting RAFT
    severity: info
    match:
      - 'node reporting ready, exiting bootstrap process'
      - 'node reporting ready, node has probably recovered cluster from raft config'
    versions: '>=1.25.0'
    identifies: true
    ends:
      - weaviate/raft/join-failed
      - weaviate/raft/join-failed-nonvoter
      - weaviate/raft/notify-failed
      - weaviate/raft/notify-unreachable
      - weaviate/raft/notify-refused-not-a-voter
      - weaviate/raft/not-a-voter
      - weaviate/raft/join-names-unresolvable
      - weaviate/raft/join-attempt-unreachable
      - weaviate/raft/bootstrap-too-few-candidates
      - weaviate/raft/no-known-peers
      - weaviate/raft/leader-not-found
      - weaviate/raft/voters-unresolvable
      - weaviate/raft/not-in-configuration
      - weaviate/raft/meta-store-failed
      - weaviate/raft/store-corrupt
      - weaviate/raft/port-busy
      - weaviate/raft/bootstrap-timeout
      - weaviate/raft/rejoin-timeout
      - weaviate/raft/no-leader-in-time
      - weaviate/api/request-without-leader
      - weaviate/api/schema-read-no-leader
      - weaviate/raft/collection-count-failed
      - weaviate/raft/database-restore-failed
      - weaviate/raft/join-list-invalid
      - weaviate/raft/bind-address-foreign
      - weaviate/startup/restarting
    proves: This node knows a leader and has loaded its database.
    proves-not: That it is the same leader that other nodes know.
    source: weaviate/weaviate cluster/bootstrap/bootstrap.go @v1.27.0 to @v1.39.0
    examples:
      match:
        - '{"action":"bootstrap","level":"info","msg":"node reporting ready, exiting bootstrap process","time":"2026-11-23T01:47:55Z"}'
        - 'time="2026-11-23T01:52:05Z" level=info msg="node reporting ready, exiting bootstrap process" action=bootstrap'
      no-match:
        - '{"action":"bootstrap","level":"info","msg":"notified peers this node is ready to join as voter","servers":{"node1":"172.21.0.4:8300"},"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/nonvoter-added
    title: A node became a non-voting RAFT member
    severity: warning
    match: 'updating configuration'
    where:
      servers: 'Suffrage:Nonvoter ID:{node} '
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: The RAFT configuration of the leader has a member without a vote.
    proves-not: 'That the voters are too few: non-voters may be meant.'
    also:
      - weaviate/raft/configuration-updated
    check: >-
      Check that RAFT_JOIN and RAFT_BOOTSTRAP_EXPECT are the same on all nodes, and that RAFT_JOIN has the
      CLUSTER_HOSTNAME of each node that should vote.
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0; recording raft-join-misses-node3@1.32.5
    examples:
      match:
        - '{"action":"raft","command":1,"level":"info","msg":"updating configuration","server-addr":"172.26.0.2:8300","server-id":"node3","servers":"[[{Suffrage:Voter ID:node1 Address:172.26.0.4:8300} {Suffrage:Voter ID:node2 Address:172.26.0.3:8300} {Suffrage:Nonvoter ID:node3 Address:172.26.0.2:8300}]]","time":"2026-11-23T00:20:53Z"}'
      no-match:
        - '{"action":"raft","command":0,"level":"info","msg":"updating configuration","server-addr":"172.21.0.2:8300","server-id":"a","servers":"[[{Suffrage:Voter ID:a Address:172.21.0.2:8300}]]","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/nonvoter-leaving
    title: A non-voting node leaves the RAFT configuration at shutdown
    severity: info
    match:
      - 'removing this node from cluster prior to shutdown ...'
      - 'successfully removed this node from the cluster.'
    versions: '>=1.25.0'
    identifies: true
    proves: The stopping node is a non-voter of the RAFT configuration.
    proves-not: A fault, when it is meant to be one.
    source: weaviate/weaviate cluster/service.go @v1.27.0
    examples:
      match:
        - '{"level":"info","msg":"removing this node from cluster prior to shutdown ...","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"info","msg":"successfully removed this node from the cluster.","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"shutting down raft sub-system ...","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/not-a-voter
    title: A node was asked to bootstrap a RAFT cluster in which it is not a voter
    severity: warning
    match: 'could not bootstrapping cluster'
    where:
      error: 'node is not a voter'
    versions: '>=1.25.0'
    identifies: true
    proves: 'The candidates that this node collected do not contain itself: RAFT_JOIN is unset or differs between the nodes.'
    proves-not: That the cluster is split; with the gossip fallback the nodes often still end in one cluster.
    check: >-
      Check that RAFT_JOIN and RAFT_BOOTSTRAP_EXPECT are the same on all nodes, and that RAFT_JOIN has the
      CLUSTER_HOSTNAME of each node that should vote.
    source: recordings seed-no-raft@1.36.0 and full-seed-with-app@1.39.0
    examples:
      match:
        - '{"action":"bootstrap","error":"node is not a voter","level":"error","msg":"could not bootstrapping cluster","time":"2026-11-23T00:56:09Z"}'
      no-match:
        - '{"action":"bootstrap","error":"bootstrap only works on new clusters","level":"error","msg":"could not bootstrapping cluster","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/not-in-configuration
    title: A node is not a voter in its own RAFT configuration and has no leader
    severity: warning
    match:
      - 'heartbeat timeout reached, not part of a stable configuration or a non-voter, not triggering a leader election'
      - 'not part of stable configuration, aborting election'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: >-
      The RAFT configuration on this node does not list it as a voter under its current name, and no
      leader speaks to it.
    proves-not: Whether it was renamed or is a non-voter by its settings.
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0; recordings node-renamed-on-old-volume@1.32.5, no-hostname-recreated@1.39.0
    examples:
      match:
        - '{"action":"raft","level":"warning","msg":"heartbeat timeout reached, not part of a stable configuration or a non-voter, not triggering a leader election","time":"2026-11-23T00:42:28Z"}'
      no-match:
        - '{"action":"raft","level":"warning","msg":"heartbeat timeout reached, starting election","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/notified-peers
    title: A node told its peers that it is ready to become a voter
    severity: info
    match: 'notified peers this node is ready to join as voter'
    where:
      servers:
        - '^{{{servers}}}$'
        - '^map[{servers}]$'
        - '^[{servers}]$'
    versions: '>=1.25.0'
    identifies: true
    proves: These members accepted the notification of this node, which waits for the cluster to form.
    proves-not: That enough voters have notified each other.
    source: weaviate/weaviate cluster/bootstrap/bootstrap.go @v1.27.0 to @v1.39.0
    examples:
      match:
        - '{"action":"bootstrap","level":"info","msg":"notified peers this node is ready to join as voter","servers":{"vdb-a":"192.168.240.6:8300","vdb-b":"192.168.240.5:8300","vdb-c":"192.168.240.2:8300"},"time":"2026-11-23T01:47:53Z"}'
        - 'time="2026-11-23T01:52:04Z" level=info msg="notified peers this node is ready to join as voter" action=bootstrap servers="map[vdb-a:172.29.0.4:8300]"'
      no-match:
        - '{"action":"bootstrap","error":"rpc error: code = Internal desc = node is not a voter","level":"error","msg":"failed to notify peers","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/notify-failed
    title: A node could not tell a peer that it is ready to become a voter
    severity: warning
    match:
      - 'failed to notify peers'
      - 'notify all peers'
    where:
      action: '^bootstrap$'
      error: 'rpc error: code = {code} desc = {reason:rest}'
    versions: '>=1.25.0'
    identifies: true
    proves: At least one of the asked members did not accept the notification.
    proves-not: 'Which of them, or that the cluster does not form: the node tries again.'
    also:
      - weaviate/raft/notify-refused-not-a-voter
    source: weaviate/weaviate cluster/bootstrap/bootstrap.go @v1.27.0 to @v1.39.0
    examples:
      match:
        - '{"action":"bootstrap","error":"rpc error: code = Internal desc = node is not a voter","level":"error","msg":"failed to notify peers","servers":{"node1":"192.168.0.4:8300","node2":"192.168.0.3:8300","node3":"192.168.0.2:8300"},"time":"2026-11-23T00:56:09Z"}'
      no-match:
        - '{"action":"bootstrap","level":"info","msg":"notified peers this node is ready to join as voter","servers":{"node1":"172.21.0.4:8300"},"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/notify-refused-not-a-voter
    title: A peer refused to count this node as a RAFT voter
    severity: warning
    match:
      - 'failed to notify peers'
      - 'notify all peers'
    where:
      action: '^bootstrap$'
      error: 'node is not a voter'
    versions: '>=1.25.0'
    proves: 'The notified node bootstraps a cluster in which it is not a voter itself: RAFT_JOIN is unset or differs between the nodes.'
    proves-not: 'That the nodes ended in different clusters: the same lines appear where they found each other.'
    also:
      - weaviate/raft/notify-failed
    check: >-
      Check that RAFT_JOIN and RAFT_BOOTSTRAP_EXPECT are the same on all nodes, and that RAFT_JOIN has the
      CLUSTER_HOSTNAME of each node that should vote.
    source: recordings seed-no-raft@1.36.0 and seed-no-raft@1.39.0
    examples:
      match:
        - '{"action":"bootstrap","error":"rpc error: code = Internal desc = node is not a voter","level":"error","msg":"failed to notify peers","servers":{"node1":"192.168.0.4:8300","node2":"192.168.0.3:8300","node3":"192.168.0.2:8300"},"time":"2026-11-23T00:56:09Z"}'
      no-match:
        - '{"action":"bootstrap","error":"rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while dialing: dial tcp 172.21.0.3:8301: connect: connection refused\"","level":"error","msg":"failed to notify peers","servers":{"node1":"172.21.0.4:8300"},"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/notify-unreachable
    title: A RAFT RPC port refused or did not answer during bootstrap
    severity: warning
    match:
      - 'failed to notify peers'
      - 'notify all peers'
    where:
      action: '^bootstrap$'
      error:
        - 'code = Unavailable{}dial tcp {address}: {reason:rest}'
        - 'code = DeadlineExceeded{reason:rest}'
    versions: '>=1.25.0'
    proves: Nothing answered at this address on the RPC port that this node uses for its peers (its own RAFT_INTERNAL_RPC_PORT).
    proves-not: Whether the peer is down, still starting, or listens on another port.
    also:
      - weaviate/raft/notify-failed
    check: Check that the peer runs, and that RAFT_INTERNAL_RPC_PORT is the same on all nodes.
    source: recordings raft-ports-differ@1.32.5 (kind), shared-volume@1.32.5
    examples:
      match:
        - '{"action":"bootstrap","error":"rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while dialing: dial tcp 192.168.16.3:8301: connect: connection refused\"","level":"error","msg":"failed to notify peers","servers":{"node1":"192.168.16.2:8300","node2":"192.168.16.3:8300","node3":"192.168.16.4:8300"},"time":"2026-11-23T00:12:09Z"}'
      no-match:
        - '{"action":"bootstrap","error":"rpc error: code = Internal desc = node is not a voter","level":"error","msg":"failed to notify peers","servers":{"node1":"172.21.0.4:8300"},"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/old-schema-taken-over
    title: A RAFT leader migrated a pre-RAFT schema
    severity: neutral
    match: 'starting migration from old schema'
    sequence: {without: 'legacy schema is empty', within: 1s}
    versions: '>=1.25.0'
    proves: The data on this disk was written before 1.25, and this is the first start of a newer release on it.
    proves-not: That the objects were migrated.
    also: [weaviate/raft/migration-started]
    source: weaviate/weaviate cluster/store.go @v1.25.0
    examples:
      match:
        - '{"level":"info","msg":"starting migration from old schema","time":"2026-11-23T00:25:30Z"}'
      no-match:
        - '{"level":"info","msg":"legacy schema is empty, nothing to migrate","time":"2026-11-23T00:25:30Z"}'

  - id: weaviate/raft/peer-added
    title: The RAFT leader has a follower
    severity: info
    match: 'added peer, starting replication'
    where:
      peer: '{peer:word}'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: The leader sends its log to this member.
    proves-not: That the member is up.
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","level":"info","msg":"added peer, starting replication","peer":"vdb-b","time":"2026-11-23T01:47:55Z"}'
      no-match:
        - '{"action":"raft","last-index":7,"level":"info","msg":"removed peer, stopping replication","peer":"node3","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/peer-not-in-gossip
    title: RAFT connects to a member whose address gossip does not know
    severity: warning
    match:
      - 'dial tcp: address 99999999: invalid port'
      - 'could not resolve server id {node}'
    versions: '>=1.25.0'
    proves: The member is in the RAFT configuration, but not in the gossip list of this node now.
    proves-not: 'That it is gone for good: in a rolling restart this lasts some seconds.'
    also:
      - weaviate/raft/append-failed
      - weaviate/raft/fallback-address
    check: Check that the named member runs, and still has the CLUSTER_HOSTNAME under which it joined.
    source: weaviate/weaviate cluster/resolver/raft.go @v1.27.0; recording rolling-restart@1.32.5
    examples:
      match:
        - '{"action":"raft","error":"dial tcp: address 99999999: invalid port","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"node3","Address":"192.168.112.4:8300"},"time":"2026-11-23T00:59:45Z"}'
        - '{"action":"raft-net","error":"could not resolve server id node3","fallback":"172.19.0.4:8300","id":"node3","level":"warning","msg":"unable to get address for server, using fallback address","time":"2026-11-23T00:47:40Z"}'
      no-match:
        - '{"action":"raft","error":"dial tcp 172.21.0.4:8300: connect: connection refused","level":"error","msg":"failed to heartbeat to","peer":"172.21.0.4:8300","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/peer-removed
    title: A member was removed from the RAFT cluster
    severity: info
    match: 'removed peer, stopping replication'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: The leader no longer sends its log to this member.
    proves-not: That it was removed by mistake.
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","last-index":17,"level":"info","msg":"removed peer, stopping replication","peer":"node3","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"raft","level":"info","msg":"added peer, starting replication","peer":"node3","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/peer-silent
    title: The RAFT leader has not heard from a follower
    severity: warning
    match: 'failed to contact'
    where:
      server-id: '^{node:word}$'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: The leader got no answer from this member for longer than the lease.
    proves-not: That the member is down, or that quorum is lost.
    check: See with `docker ps --all` whether the peer in the line runs. If it does, read its log at the same time.
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","fields.time":500783620,"level":"warning","msg":"failed to contact","server-id":"node3","time":"2026-11-23T00:25:33Z"}'
      no-match:
        - '{"action":"raft","level":"warning","msg":"failed to contact quorum of nodes, stepping down","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/pipeline-failed
    title: The RAFT leader could not open a pipeline to a follower
    severity: info
    match: 'failed to start pipeline replication to'
    proves: At this moment the member could not be reached again.
    proves-not: That it is down.
    also:
      - weaviate/raft/peer-not-in-gossip
    source: weaviate/weaviate hashicorp/raft replication.go v1.7.2
    examples:
      match:
        - '{"action":"raft","error":"dial tcp: address 99999999: invalid port","level":"error","msg":"failed to start pipeline replication to","peer":{"Suffrage":0,"ID":"node2","Address":"172.19.0.4:8300"},"time":"2026-11-23T00:18:36Z"}'
      no-match:
        - '{"action":"raft","level":"info","msg":"pipelining replication","peer":{"Suffrage":0,"ID":"node3","Address":"172.21.0.4:8300"},"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/port-busy
    title: A RAFT port is already in use
    severity: error
    match:
      - 'raft transport address={address} tcpAddress={}bind: address already in use'
      - 'start rpc service: {}bind: address already in use'
      - 'could not open cloud meta store: {}bind: address already in use'
    where:
      level:
        - 'fatal'
        - 'error'
    versions: '>=1.25.0'
    proves: Something in this container, or on its network namespace, already listens where RAFT must listen.
    proves-not: What it is.
    also:
      - weaviate/raft/meta-store-failed
    source: recorded with RAFT_PORT equal to another port at 1.32.5
    examples:
      match:
        - '{"action":"startup","error":"open raft store: initialize raft store: raft transport address=172.21.0.2:8300 tcpAddress=172.21.0.2:8300 maxPool=3 timeOut=10s: listen tcp 172.21.0.2:8300: bind: address already in use","level":"fatal","msg":"could not open cloud meta store","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","error":"open raft store: initialize raft store: bolt db: invalid database","level":"fatal","msg":"could not open cloud meta store","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/pre-vote-failed
    title: A RAFT candidate was refused before the election
    severity: info
    match: 'pre-vote campaign failed, waiting for election timeout'
    where:
      tally: '^{tally:int}$'
      votesNeeded: '^{needed:int}$'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.27.0'
    proves: Not enough voters answered, or they know a leader; votesNeeded shows the size of the majority.
    proves-not: That there is no leader elsewhere.
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","level":"info","msg":"pre-vote campaign failed, waiting for election timeout","refused":2,"tally":1,"term":2,"time":"2026-11-23T00:25:42Z","votesNeeded":2}'
      no-match:
        - '{"action":"raft","level":"info","msg":"pre-vote successful, starting election","refused":0,"tally":2,"term":2,"time":"2026-01-02T03:04:05Z","votesNeeded":2}'

  - id: weaviate/raft/pre-vote-unsupported
    title: A member does not support pre-votes
    severity: info
    match:
      - 'target does not support pre-vote RPC, treating as granted'
      - 'pre-vote is disabled because it is not supported by the Transport'
    versions: '>=1.25.0'
    proves: The member runs an older version, before 1.27.
    proves-not: A fault.
    source: weaviate/weaviate hashicorp/raft raft.go v1.7.2
    examples:
      match:
        - '{"action":"raft","level":"warning","msg":"target does not support pre-vote RPC, treating as granted","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","level":"warning","msg":"pre-vote is disabled because it is not supported by the Transport","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/previous-log-missing
    title: A follower lacks earlier RAFT entries and gets them from the leader
    severity: neutral
    match: 'failed to get previous log'
    where:
      last-index: '^{last_index:int}$'
      previous-index: '^{previous_index:int}$'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: The log of this node was shorter than that of the leader when it joined.
    proves-not: 'A fault: it is normal once for a node that joins empty; a last-index above 0 means that it had entries of its own.'
    source: hashicorp/raft raft.go v1.7.2; recording safe-repair@1.32.5
    examples:
      match:
        - '{"action":"raft","error":"log not found","last-index":0,"level":"warning","msg":"failed to get previous log","previous-index":6,"time":"2026-11-23T00:48:53Z"}'
      no-match:
        - '{"action":"raft","level":"warning","msg":"previous log term mis-match","ours":2,"remote":3,"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/quorum-lost-stepping-down
    title: The RAFT leader lost its majority and stepped down
    severity: error
    match: 'failed to contact quorum of nodes, stepping down'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: From this moment the node reached less than half of the voters, so there was no leader on its side.
    proves-not: That the other side has none either, or that it is still so.
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0; recording quorum-lost@1.32.5
    examples:
      match:
        - '{"action":"raft","level":"warning","msg":"failed to contact quorum of nodes, stepping down","time":"2026-11-23T00:09:37Z"}'
      no-match:
        - '{"action":"raft","fields.time":500783620,"level":"warning","msg":"failed to contact","server-id":"node3","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/rejoin-timeout
    title: A node with RAFT state did not find its cluster again
    severity: error
    match: 'could not join raft join list:'
    versions: '>=1.25.15'
    proves: The node holds RAFT state, and within RAFT_BOOTSTRAP_TIMEOUT no leader let it in; the process exited.
    proves-not: 'That its data is lost: it is not.'
    also:
      - weaviate/raft/meta-store-failed
    source: weaviate/weaviate cluster/service.go @v1.27.0
    examples:
      match:
        - '{"action":"startup","error":"could not join raft join list: context deadline exceeded. Weaviate detected this node to have state stored. If the DB is still loading up we will hit this timeout. You can try increasing/setting RAFT_BOOTSTRAP_TIMEOUT env variable to a higher value","level":"fatal","msg":"could not open cloud meta store","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"startup","error":"bootstrap: context deadline exceeded","level":"fatal","msg":"could not open cloud meta store","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/replication-engine-failed
    title: Replica movement does not work on a node
    severity: error
    match: 'replication engine failed to start after FSM caught up'
    versions: '>=1.31.0'
    identifies: true
    proves: No replica is moved from or to this node until it restarts.
    proves-not: That data is affected.
    check: >-
      Read the reason in the line. Replicas move again after a restart of this node; run `logtriage cluster` first to
      see that the others are ready.
    source: weaviate/weaviate cluster/service.go @v1.32.0
    examples:
      match:
        - '{"error":"x","level":"error","msg":"replication engine failed to start after FSM caught up","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"Metadata FSM reported caught up, starting replication engine","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/replication-paused
    title: The RAFT leader stopped pipelining to a follower
    severity: neutral
    match: 'aborting pipeline replication'
    proves: Handing entries to this member was slowed down or aborted.
    proves-not: A fault.
    source: weaviate/weaviate hashicorp/raft replication.go v1.7.2
    examples:
      match:
        - '{"action":"raft","level":"info","msg":"aborting pipeline replication","peer":{"Suffrage":0,"ID":"node3","Address":"192.168.64.3:8300"},"time":"2026-11-23T00:25:33Z"}'
      no-match:
        - '{"action":"raft","level":"info","msg":"pipelining replication","peer":{"Suffrage":0,"ID":"node3","Address":"172.21.0.4:8300"},"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/replication-pipelined
    title: The RAFT leader replicates to a follower without delay
    severity: neutral
    match: 'pipelining replication'
    where:
      peer: '{peer:rest}'
    unless:
      - '"@module"'
      - '.raft: '
    ends:
      - weaviate/gossip/marked-failed
      - weaviate/gossip/suspect
      - weaviate/raft/heartbeat-failed
      - weaviate/raft/append-failed
      - weaviate/raft/peer-silent
      - weaviate/raft/peer-not-in-gossip
      - weaviate/raft/fallback-address
      - weaviate/raft/pipeline-failed
      - weaviate/raft/follower-stream-failed
      - weaviate/raft/vote-request-failed
    proves: The leader and this member exchange entries.
    proves-not: A fault.
    source: weaviate/weaviate hashicorp/raft replication.go v1.7.2
    examples:
      match:
        - '{"action":"raft","level":"info","msg":"pipelining replication","peer":{"Suffrage":0,"ID":"vdb-c","Address":"192.168.240.2:8300"},"time":"2026-11-23T01:47:55Z"}'
      no-match:
        - '{"action":"raft","level":"info","msg":"aborting pipeline replication","peer":{"Suffrage":0,"ID":"node3","Address":"172.21.0.4:8300"},"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/rpc-listening
    title: The address where a node listens for RAFT requests
    severity: info
    match: 'starting cloud rpc server'
    where:
      address: ':{port:int}$'
    versions: '>=1.25.0'
    proves: This is the node's RAFT_INTERNAL_RPC_PORT; it connects to its peers on the same number.
    proves-not: That peers can reach it.
    source: weaviate/weaviate cluster/rpc/server.go @v1.27.0; recordings of every version from 1.27.27 on
    examples:
      match:
        - '{"address":"172.21.0.4:8301","level":"info","msg":"starting cloud rpc server ...","time":"2026-11-23T00:06:25Z"}'
      no-match:
        - '{"address":"172.21.0.4:8300","level":"info","msg":"starting raft sub-system ...","time":"2026-11-23T00:06:25Z"}'

  - id: weaviate/raft/rpc-server-failed
    title: The RAFT RPC server of a node stopped
    severity: error
    match: 'serving incoming requests'
    where:
      level: 'error'
    services: [weaviate]
    proves: Peers cannot reach the RPC port of this node any more.
    proves-not: 'Why: see the error.'
    check: >-
      Read the reason in the line. Check that no two CLUSTER_ or RAFT_ ports of this node are the same, and that its
      address belongs to the container.
    source: weaviate/weaviate cluster/rpc/server.go @v1.32.5
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"serving incoming requests","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/schema-catching-up
    title: A node replays its RAFT log
    severity: info
    match: 'Schema catching up: applying log entry: [{done:int}/{total:int}]'
    versions: '>=1.25.0'
    proves: The schema of this node is not complete yet.
    proves-not: A fault.
    source: weaviate/weaviate cluster/store_apply.go @v1.27.0
    examples:
      match:
        - '{"level":"debug","msg":"Schema catching up: applying log entry: [3/3]","time":"2026-11-23T00:25:43Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/single-node-recovery-refused
    title: A node did not rewrite its RAFT configuration
    severity: info
    match: 'didn''t perform cluster recovery'
    versions: '>=1.25.12'
    identifies: true
    proves: The configuration on disk has more than one member, so the single-node recovery was skipped.
    proves-not: A fault.
    source: weaviate/weaviate cluster/store.go @v1.27.0
    examples:
      match:
        - '{"action":"raft_cluster_recovery","level":"warning","msg":"didn''t perform cluster recovery","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"raft_cluster_recovery","level":"info","msg":"perform cluster recovery","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/single-node-recovery
    title: A node rewrote its RAFT configuration as a single node
    severity: warning
    match: 'perform cluster recovery'
    unless: 'didn''t perform cluster recovery'
    versions: '>=1.25.12'
    identifies: true
    proves: RAFT_ENABLE_ONE_NODE_RECOVERY or RAFT_FORCE_ONE_NODE_RECOVERY made this node the only member of a new configuration.
    proves-not: That there were no other members.
    source: weaviate/weaviate cluster/store.go @v1.27.0
    examples:
      match:
        - '{"action":"raft_cluster_recovery","level":"info","msg":"perform cluster recovery","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"raft_cluster_recovery","level":"warning","msg":"didn''t perform cluster recovery","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/snapshot-corrupt
    title: A RAFT snapshot of a node is damaged
    severity: error
    match:
      - 'failed to load any existing snapshots'
      - 'failed to restore any of the available snapshots'
      - 'snapshot: failed to read metadata'
      - 'snapshot: CRC checksum failed'
      - 'snapshot: snapshot version not supported'
    unless: '.raft: '
    versions: '>=1.25.0'
    services: [weaviate]
    proves: A snapshot of the schema on this node cannot be read.
    proves-not: 'That the schema is lost: an older snapshot or another node may have it.'
    also:
      - weaviate/raft/meta-store-failed
    check: >-
      Stop the node and copy its data folder before you change anything. Then check whether a newer version has run on
      this data, and whether the disk was full.
    source: weaviate/weaviate hashicorp/raft api.go, file_snapshot.go v1.7.2
    examples:
      match:
        - '{"action":"startup","error":"open raft store: raft.NewRaft 172.21.0.2:8300 failed to load any existing snapshots","level":"fatal","msg":"could not open cloud meta store","time":"2026-01-02T03:04:05Z"}'
        - '2026-11-22T20:57:36.889Z [ERROR] snapshot: CRC checksum failed: stored="9f" computed="a1"'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/snapshot-failed
    title: A RAFT snapshot could not be written or read
    severity: error
    match:
      - 'failed to take snapshot'
      - 'failed to install snapshot'
      - 'failed to send snapshot to'
      - 'failed to open snapshot'
      - 'failed to restore snapshot'
    where:
      action: '^raft'
    proves: The schema could not be written to, or read from, a snapshot.
    proves-not: 'That the schema is lost: the log still holds it until it is compacted.'
    check: >-
      Check that the data volume has free space and can be written: `docker compose -f {compose-file} exec {service}
      df -h`.
    source: weaviate/weaviate hashicorp/raft snapshot.go, replication.go v1.7.2
    examples:
      match:
        - '{"action":"raft","error":"write: no such file","level":"error","msg":"failed to take snapshot","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"write: no such file","level":"error","msg":"failed to install snapshot","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"write: no such file","level":"error","msg":"failed to send snapshot to","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"write: no such file","level":"error","msg":"failed to open snapshot","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"write: no such file","level":"error","msg":"failed to restore snapshot","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"raft","index":8192,"level":"info","msg":"starting snapshot up to","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/snapshot-part-failed
    title: A part of a snapshot could not be restored
    severity: error
    match:
      - 'restoring db user from snapshot'
      - 'restoring distributed tasks from snapshot'
      - 'restoring rbac from snapshot'
      - 'restoring replication ops from snapshot'
      - 'restored db users from snapshot failed'
      - 'restoring namespaces from snapshot failed'
    where:
      level: 'error'
    versions: '>=1.25.0'
    proves: Users, rights or tasks in the snapshot could not be read.
    proves-not: That collections are lost.
    check: >-
      Stop the node and copy its data folder before you change anything. Then check whether a newer version has run on
      this data, and whether the disk was full.
    source: weaviate/weaviate cluster/store_snapshot.go @v1.39.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"restoring db user from snapshot","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"restoring distributed tasks from snapshot","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"restoring rbac from snapshot","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"restoring replication ops from snapshot","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"restored db users from snapshot failed","time":"2026-01-02T03:04:05Z"}'
        - '{"error":"unexpected EOF","level":"error","msg":"restoring namespaces from snapshot failed","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/snapshot-restore-failed
    title: A node could not read its schema from a snapshot
    severity: error
    match: 'restoring schema from snapshot'
    where:
      level:
        - 'error'
        - 'fatal'
    versions: '>=1.25.0'
    proves: The snapshot of the schema could not be read.
    proves-not: That other nodes lost the schema.
    check: >-
      Stop the node and copy its data folder before you change anything. Then check whether a newer version has run on
      this data, and whether the disk was full.
    source: weaviate/weaviate cluster/store_snapshot.go @v1.27.0
    examples:
      match:
        - '{"error":"unexpected EOF","level":"error","msg":"restoring schema from snapshot","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"restoring schema from snapshot","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/snapshot-restored
    title: A node read its schema from a snapshot
    severity: info
    match:
      - 'restoring schema from snapshot'
      - 'successfully restored schema from snapshot'
      - 'successfully reloaded indexes from snapshot'
      - 'Installed remote snapshot'
    where:
      level: 'info'
    versions: '>=1.25.0'
    proves: The schema of this node was taken from a snapshot.
    proves-not: That it is complete.
    source: weaviate/weaviate cluster/store_snapshot.go @v1.27.0
    examples:
      match:
        - '{"level":"info","msg":"restoring schema from snapshot","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"info","msg":"successfully restored schema from snapshot","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"info","msg":"successfully reloaded indexes from snapshot","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"info","msg":"Installed remote snapshot","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"persisting snapshot","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/snapshot-written
    title: A node writes a RAFT snapshot
    severity: neutral
    match:
      - 'persisting snapshot'
      - 'capturing snapshot'
      - 'starting snapshot up to'
      - 'snapshot complete up to'
      - 'snapshot: creating new snapshot: path={path:word}'
      - 'snapshot: reaping snapshot: path={path:word}'
      - 'compacting logs'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    services: [weaviate]
    proves: The schema was written to disk and older entries may be dropped.
    proves-not: A fault.
    source: weaviate/weaviate cluster/store_snapshot.go @v1.27.0; hashicorp/raft snapshot.go v1.7.2
    examples:
      match:
        - '{"level":"info","msg":"persisting snapshot","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","index":8192,"level":"info","msg":"starting snapshot up to","time":"2026-01-02T03:04:05Z"}'
        - '2026-11-22T20:57:36.889Z [INFO]  snapshot: reaping snapshot: path=/var/lib/weaviate/raft/snapshots/2-10-1795381056889'
      no-match:
        - '{"action":"raft","error":"x","level":"error","msg":"failed to take snapshot","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/starting
    title: A node starts RAFT
    severity: neutral
    match: 'starting raft sub-system ...'
    identifies: true
    proves: This node opens its RAFT store.
    proves-not: Any result.
    source: weaviate/weaviate cluster/store.go @v1.27.0
    examples:
      match:
        - '{"level":"info","msg":"starting raft sub-system ...","time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="starting raft sub-system ..."'
      no-match:
        - '{"level":"info","msg":"shutting down raft sub-system ...","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/state-on-disk
    title: A node started with RAFT state on its disk
    severity: info
    match: 'raft init'
    where:
      hasState: '^true$'
    versions: '>=1.25.15'
    identifies: true
    proves: This node has been part of a RAFT cluster before and keeps to the configuration that it has on disk.
    proves-not: That this configuration matches the settings that it has now.
    source: weaviate/weaviate cluster/service.go @v1.27.0; recording rolling-restart@1.32.5
    examples:
      match:
        - '{"hasState":true,"level":"info","msg":"raft init","time":"2026-11-23T00:25:41Z"}'
      no-match:
        - '{"hasState":false,"level":"info","msg":"raft init","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/stop-incomplete
    title: A part of RAFT did not stop cleanly
    severity: info
    match:
      - 'raft shutdown failed'
      - 'failed to close raft transport'
      - 'close raft-net'
      - 'shutdown node from cluster'
      - 'remove this node from cluster'
      - 'error closing the leader gRPC connection'
      - 'leave node from cluster'
    where:
      level:
        - 'warning'
        - 'error'
    versions: '>=1.25.0'
    services: [weaviate]
    proves: The node stopped without having finished this step.
    proves-not: That data is lost.
    source: weaviate/weaviate cluster/store.go @v1.39.0
    examples:
      match:
        - '{"level":"warning","msg":"raft shutdown failed","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"failed to close raft transport","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"close raft-net","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"shutdown node from cluster","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"remove this node from cluster","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"error closing the leader gRPC connection","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"leave node from cluster","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/stopping
    title: A node shuts down RAFT
    severity: neutral
    match:
      - 'shutting down raft sub-system ...'
      - 'shutting down raft ...'
      - 'closing raft FSM store ...'
      - 'closing raft-rpc client ...'
      - 'closing raft-rpc server ...'
      - 'closing raft-net ...'
      - 'closing raft transport ...'
      - 'closing log store ...'
      - 'closing data store ...'
      - 'closing loaded database ...'
    proves: The node stops cleanly.
    proves-not: A fault.
    source: weaviate/weaviate cluster/service.go @v1.27.0 and @v1.39.0
    examples:
      match:
        - '{"level":"info","msg":"shutting down raft sub-system ...","time":"2026-11-23T00:59:35Z"}'
        - '{"level":"info","msg":"shutting down raft ...","time":"2026-11-23T00:47:40Z"}'
        - '{"level":"info","msg":"closing raft FSM store ...","time":"2026-11-23T00:59:35Z"}'
        - '{"level":"info","msg":"closing raft-rpc client ...","time":"2026-11-23T00:59:35Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Shutting down... ","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/storage-failed
    title: A node could not write its RAFT log
    severity: error
    match:
      - 'failed to append to logs'
      - 'failed to append entry'
      - 'failed to commit logs'
      - 'failed to persist vote'
      - 'failed to clear log suffix'
      - 'failed to compact logs'
      - 'failed to remove old logs'
      - 'failed to reset logs'
      - 'failed to get last log index'
    where:
      action: '^raft'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: The disk below the data path refused a write or read of the RAFT log.
    proves-not: 'Why: see the error; that entries are lost.'
    check: >-
      Check that the data volume has free space and can be written: `docker compose -f {compose-file} exec {service}
      df -h`.
    source: weaviate/weaviate hashicorp/raft raft.go v1.7.2
    examples:
      match:
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"failed to append to logs","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"failed to append entry","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"failed to commit logs","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"failed to persist vote","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"failed to clear log suffix","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"failed to compact logs","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"failed to remove old logs","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"failed to reset logs","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"raft","error":"unexpected EOF","level":"error","msg":"failed to get last log index","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/store-corrupt
    title: The RAFT store of a node is damaged
    severity: error
    match:
      - 'raft store: bolt db: {damage:rest}'
      - 'raft store: open bolt db: {damage:rest}'
      - 'failed to get last log at index {index:int}: {damage:rest}'
      - 'failed to load current term: {damage:rest}'
    unless:
      - 'address already in use'
      - 'permission denied'
      - 'timeout'
      - 'read-only file system'
      - 'no space left'
      - 'is a directory'
      - 'input/output'
    versions: '>=1.25.0'
    proves: The file raft.db of this node is not a readable database, so the node cannot start.
    proves-not: That its objects are damaged, or that other nodes are.
    also:
      - weaviate/raft/meta-store-failed
    replaces-data: true
    source: recording raft-store-corrupt@1.32.5
    examples:
      match:
        - '{"action":"startup","error":"open raft store: initialize raft store: bolt db: invalid database","level":"fatal","msg":"could not open cloud meta store","time":"2026-11-23T00:22:44Z"}'
        - '{"action":"startup","level":"fatal","msg":"could not open cloud meta store: open raft store: initialize raft store: bolt db: invalid database","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"startup","level":"fatal","msg":"could not open cloud meta store: open raft store: raft.NewRaft 172.21.0.2:8300 failed to get last log at index 12: log not found","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":"raft store: bolt db: permission denied"}'
        - '{"action":"startup","error":"bootstrap: context deadline exceeded","level":"fatal","msg":"could not open cloud meta store","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/transport
    title: The RAFT transport of a node
    severity: neutral
    match:
      - '^tcp transport'
      - '^TCP transport'
    in: message
    where:
      level: 'info'
    unless: '"@module"'
    proves: RAFT uses this address.
    proves-not: That peers can reach it.
    source: weaviate/weaviate cluster/store.go @v1.32.0 and @v1.39.0
    examples:
      match:
        - '{"address":"192.168.240.6:8300","level":"info","msg":"tcp transport","tcpMaxPool":3,"tcpTimeout":10000000000,"time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:02Z" level=info msg="tcp transport" address="172.29.0.4:8300" tcpMaxPool=3 tcpTimeout=10s'
        - '{"action":"raft_tcp_transport","level":"info","msg":"TCP transport","raft_advertise_address":"172.19.0.3:8300","raft_bind_address":"172.19.0.3:8300","raft_tcp_max_pool":3,"raft_tcp_timeout":10000000000,"time":"2026-11-23T00:47:34Z"}'
      no-match:
        - '{"level":"info","msg":"transport is closing","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/unknown-command-reported
    title: A peer does not know a RAFT command of this version
    severity: error
    match: 'unknown command type {type:int}: consider upgrading to newer version'
    versions: '>=1.25.0'
    proves: The node that answered runs an older version than this one.
    proves-not: Which node it was.
    source: recording mixed-versions@1.39.0
    examples:
      match:
        - '{"leader":"172.31.0.3:8300","level":"error","msg":"query: failed to query leader: rpc error: code = Internal desc = unknown command type 300: consider upgrading to newer version","time":"2026-11-23T00:55:29Z"}'
      no-match:
        - '{"level":"error","more":"consider upgrading to newer version","msg":"unknown command","time":"2026-01-02T03:04:05Z","type":300}'

  - id: weaviate/raft/unknown-command
    title: A node received a RAFT command that its version does not know
    severity: error
    match: 'unknown command'
    in: message
    where:
      more: 'consider upgrading to newer version'
      type: '^{type:int}$'
    versions: '>=1.25.0'
    identifies: true
    proves: Another node of the cluster runs a newer version and sent something that this node cannot apply.
    proves-not: That schema entries differ already.
    source: weaviate/weaviate cluster/store_apply.go @v1.27.0; recording mixed-versions@1.39.0
    examples:
      match:
        - '{"level":"error","more":"consider upgrading to newer version","msg":"unknown command","time":"2026-11-23T00:55:29Z","type":300}'
      no-match:
        - '{"level":"error","msg":"query: failed to query leader: rpc error: code = Internal desc = unknown command type 300: consider upgrading to newer version","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/vote-rejected-stranger
    title: A node that is not a member asked for RAFT votes
    severity: warning
    match:
      - 'vote request since node is not in configuration'
      - 'vote request since node is not a voter'
    where:
      from: '^{address:word}$'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: The asking node holds a RAFT configuration that this cluster does not share, or was removed from it.
    proves-not: Which node it is, beyond its address.
    check: >-
      Run `logtriage cluster` to see whether all nodes have the same leader and members. Keep the data of every node
      until you know.
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","from":"172.21.0.4:8300","level":"warning","msg":"rejecting vote request since node is not in configuration","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"raft","from":"172.21.0.4:8300","level":"warning","msg":"rejecting pre-vote request since we have a leader","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/vote-rejected
    title: A node refused its vote
    severity: neutral
    match:
      - 'rejecting vote request since we have a leader'
      - 'rejecting pre-vote request since we have a leader'
      - 'rejecting vote request since our last index is greater'
      - 'rejecting pre-vote request since our last index is greater'
      - 'rejecting vote request since our last term is greater'
      - 'rejecting pre-vote request since our last term is greater'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: Another node asked for votes while this one knew a leader or had newer entries.
    proves-not: 'A fault: in a rolling restart it is usual.'
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","from":"192.168.64.3:8300","leader":"192.168.64.2:8300","leader-id":"node1","level":"warning","msg":"rejecting pre-vote request since we have a leader","time":"2026-11-23T00:25:42Z"}'
      no-match:
        - '{"action":"raft","from":"172.21.0.4:8300","level":"warning","msg":"rejecting vote request since node is not in configuration","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/vote-request-failed
    title: A RAFT candidate cannot reach another voter
    severity: warning
    match: 'failed to make requestVote RPC'
    where:
      target:
        - '"ID":"{node}","Address":"{address}"'
        - '{{{suffrage:word} {node} {address}}}'
    unless:
      - '"@module"'
      - '.raft: '
    versions: '>=1.25.0'
    proves: While it asked for votes this node could not reach that voter.
    proves-not: That the voter is down; it may be unreachable from here only.
    also:
      - weaviate/raft/peer-not-in-gossip
    check: See with `docker ps --all` whether the peer in the line runs. If it does, read its log at the same time.
    source: hashicorp/raft raft.go v1.7.2, through weaviate/weaviate cluster/log/logger.go @v1.32.0
    examples:
      match:
        - '{"action":"raft","error":"dial tcp: address 99999999: invalid port","level":"error","msg":"failed to make requestVote RPC","target":{"Suffrage":0,"ID":"node1","Address":"172.30.0.2:8300"},"term":3,"time":"2026-11-23T00:11:56Z"}'
      no-match:
        - '{"action":"raft","level":"info","msg":"entering candidate state","node":{},"term":3,"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/voters-unresolvable
    title: RAFT has no leader and cannot resolve these members
    severity: error
    match: 'leader not found, can not resolve nodes [{names}]'
    versions: '>=1.25.0'
    proves: There is no leader, and these members of the RAFT configuration are not known to gossip now.
    proves-not: Why they are unavailable.
    also:
      - weaviate/raft/leader-not-found
    check: Check that the named member runs, and still has the CLUSTER_HOSTNAME under which it joined.
    source: weaviate/weaviate cluster/store.go @v1.32.0; recording quorum-lost@1.32.5
    examples:
      match:
        - '{"level":"warning","msg":"query: failed to find leader after retries: leader not found, can not resolve nodes [node2,node3]","time":"2026-11-23T00:09:54Z"}'
      no-match:
        - '{"level":"warning","msg":"apply: could not find leader: leader not found","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/raft/waiting-for-database
    title: A node waits for its database to load
    severity: info
    match: 'waiting for database to be restored'
    proves: Shards are still being loaded; RAFT waits for them.
    proves-not: 'A fault: many shards take long.'
    source: weaviate/weaviate cluster/service.go @v1.27.0
    examples:
      match:
        - '{"level":"info","msg":"waiting for database to be restored","time":"2026-11-23T01:25:07Z"}'
      no-match:
        - '{"error":"x","level":"error","msg":"cannot restore database","time":"2026-01-02T03:04:05Z"}'
