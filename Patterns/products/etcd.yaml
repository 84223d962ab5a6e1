product: etcd
images: [quay.io/coreos/etcd, gcr.io/etcd-development/etcd, bitnami/etcd, bitnamilegacy/etcd]
image-names: [etcd]
repository: https://github.com/etcd-io/etcd
data:
  - {path: /var/lib/etcd, uid: 0, store: true, relative: true, variable: ETCD_DATA_DIR, option: [--data-dir, -data-dir], note: the working directory; without --data-dir the data is in NAME.etcd below it}
  - {path: /bitnami/etcd, uid: 1001, of: bitnami, store: true}
rules:
  - match: 'serving client traffic insecurely'
    role: ready
  - match: 'etcdserver: mvcc: database space exceeded'
    class: disk-full
    any-program: true
    object: '--quota-backend-bytes'
    meaning: The database reached its storage quota and no longer accepts writes.
    fix: Raise --quota-backend-bytes, or compact (which drops old revisions) and defragment. In both cases, then run `docker compose -f {compose-file} exec {service} etcdctl alarm disarm`
    source: etcd-io/etcd api/v3rpc/rpctypes/error.go @c34dc7ee
  - match: 'request cluster ID mismatch'
    class: cluster-membership
    any-program: true
    object: cluster ID
    meaning: Two members belong to different clusters. Healthy members also log this when the mismatched member contacts them.
    fix: Compare the cluster ID of all members (etcdctl endpoint status -w json) and save a snapshot of the cluster that holds your data. Replace only the member whose ID differs from that one.
    source: etcd-io/etcd server/etcdserver/api/rafthttp/http.go @c34dc7ee
  - match: 'missing from --initial-advertise-peer-urls'
    class: setting-invalid
    object: '--initial-advertise-peer-urls'
    meaning: The address of this member differs between two options.
    fix: Write the same address in --initial-cluster and --initial-advertise-peer-urls.
    source: etcd-io/etcd server/config/config.go @c34dc7ee
  - match: 'expected IP in URL for binding'
    class: setting-invalid
    object: '--listen-client-urls'
    meaning: A name is used where an IP address is required.
    fix: Use 0.0.0.0 in the --listen options, and names only in the --advertise options.
    source: etcd-io/etcd server/embed/config.go @c34dc7ee
  - match: 'data-dir used by this member must be removed'
    class: cluster-membership
    object: '--data-dir'
    meaning: This member was taken out of the cluster.
    fix: Check with etcdctl member list on another member that this one was removed and that the others are healthy. Only then move its data folder aside, and add it again with member add.
    replaces-data: true
    source: etcd-io/etcd server/etcdserver/server.go @c34dc7ee
    examples:
      no-match:
        - 'data-dir used by this member must be removed: No space left on device'

  - id: etcd/alarm-disarmed
    title: 'The space alarm of etcd was disarmed'
    severity: info
    match: 'alarm disarmed action:DEACTIVATE {}alarm:NOSPACE'
    proves: 'etcd accepts writes again, unless it raises the alarm again.'
    source: 'etcd-io/etcd etcdserver/apply.go, and a repair of 3.4'
    examples:
      match:
        - '2026-01-05 10:00:00.000000 I | etcdserver: alarm disarmed action:DEACTIVATE memberID:1 alarm:NOSPACE '
      no-match:
        - '2026-01-05 10:00:00.000000 I | etcdserver: alarm disarmed action:DEACTIVATE memberID:1 alarm:CORRUPT '

  - id: etcd/already-bootstrapped
    title: 'An etcd member is known to the cluster but has lost its data'
    severity: error
    match:
      - 'has already been bootstrapped'
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "failed to start etcd", "error": "member 2ec187b8bde51b11 has already been bootstrapped"}'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/cluster-id-mismatch
    title: 'etcd members belong to different clusters'
    severity: error
    match:
      - 'cluster ID mismatch'
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "request cluster ID mismatch"}'
        - '2026-01-05 10:00:00.000000 E | rafthttp: request cluster ID mismatch (got 1 want 2)'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/data-corrupt
    title: 'The data of etcd cannot be read'
    severity: error
    match:
      - match: 'walpb: crc mismatch'
        class: data-damaged
        any-program: true
        replaces-data: true
        examples:
          no-match:
            - 'walpb: crc mismatch: Permission denied'
      - match: 'failed to recover v3 backend from snapshot'
        class: data-damaged
        object: '--data-dir'
        meaning: The store is damaged, usually after a hard stop.
        fix: >-
          Stop the member and copy its data folder. If the other members are healthy, replace this one. Only if none of
          them has the data, restore a snapshot, which loses later writes.
        source: etcd-io/etcd server/etcdserver/bootstrap.go @c34dc7ee
        examples:
          match:
            - |
              etcd-1  | failed to recover v3 backend from snapshot
              etcd-1 exited with code 1
      - 'freepages: failed to get all reachable pages'
    check: >-
      Stop the member and copy its data folder. Check the disk for errors and free space, and whether the other
      members are healthy, before you replace anything.
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "fatal", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "failed to read WAL", "error": "walpb: crc mismatch"}'
        - '{"level": "panic", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "failed to recover v3 backend from snapshot", "error": "failed to find database snapshot file"}'
        - 'panic: freepages: failed to get all reachable pages (page 981: multiple references)'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/data-not-writable
    shows: denied-path
    title: 'etcd has no permission to write to its data folder'
    severity: error
    match:
      - match: 'cannot access data directory'
        class: path-not-permitted
        object: '--data-dir'
        meaning: The data folder cannot be written.
        fix: Let the user of the container (1001 in the Bitnami images) write the data folder. If the line asks for another file permission, set mode 700.
        source: etcd-io/etcd server/etcdserver/bootstrap.go @c34dc7ee
      - 'cannot write to data directory'
    also: [app/not-permitted]
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "cannot access data directory", "error": "open /etcd-data/.touch: permission denied"}'
        - '2026-01-05 10:00:00.000000 C | etcdmain: cannot write to data directory: open /etcd-data/.touch: permission denied'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/downgraded
    title: 'The data of etcd was written by a newer version'
    severity: error
    match:
      - match: 'invalid downgrade; server version is lower than determined cluster version'
        class: data-version
        any-program: true
    fix: Start the version that wrote the data again.
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "fatal", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "invalid downgrade; server version is lower than determined cluster version"}'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/election
    title: 'An etcd member keeps starting elections'
    severity: neutral
    match:
      - 'is starting a new election at term'
    rate: {count: 3, within: 60s}
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "info", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "25e18fdb50e8f3e4 is starting a new election at term 4"}'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/file-permission
    title: 'etcd recommends other permissions for its folder'
    severity: neutral
    match:
      - 'check file permission: directory'
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '2026-01-05 10:00:00.000000 W | pkg/fileutil: check file permission: directory "/etcd-data" exist, but the permission is "drwxr-xr-x".'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/initial-cluster-mismatch
    title: 'An etcd member does not match the member list'
    severity: error
    match:
      - '--initial-cluster has {} but missing from --initial-advertise-peer-urls'
      - '--initial-cluster must include {}given --initial-advertise-peer-urls'
      - 'error validating peerURLs'
      - 'member count is unequal'
      - 'unmatched member while checking PeerURLs'
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "failed to start etcd", "error": "--initial-cluster has etcd3=http://etcd3:2380 but missing from --initial-advertise-peer-urls=http://10.0.0.1:2380 (resolved urls)"}'
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "failed to start etcd", "error": "--initial-cluster must include etcd3=http://10.0.0.1:2380 given --initial-advertise-peer-urls=http://10.0.0.1:2380"}'
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "failed to start etcd", "error": "error validating peerURLs {ClusterID:1 Members:[]}: member count is unequal"}'
        - '2026-01-05 10:00:00.000000 C | etcdmain: member count is unequal'
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "failed to start etcd", "error": "unmatched member while checking PeerURLs"}'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/leader-elected
    title: 'etcd has a leader'
    severity: info
    match:
      - 'elected leader {leader:hex} at term'
      - 'changed leader from {old:hex} to {leader:hex} at term'
    identifies: true
    ends: ['etcd/no-leader', 'etcd/election', 'etcd/request-timeout']
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "info", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "raft.node: 25e18fdb50e8f3e4 elected leader 4a3b52e0750f301c at term 3"}'
        - 'raft2026/01/05 10:00:00 INFO: raft.node: 8e9e05c52164694d elected leader 8e9e05c52164694d at term 2'
        - '{"level": "info", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "raft.node: 25e18fdb50e8f3e4 changed leader from 4a3b52e0750f301c to 25e18fdb50e8f3e4 at term 4"}'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/listening
    title: 'etcd is listening'
    severity: info
    match:
      - 'serving insecure client requests on {listening:word} this'
    identifies: true
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '2026-01-05 10:00:00.000000 N | embed: serving insecure client requests on [::]:2379, this is strongly discouraged!'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/logger-deprecated
    title: 'etcd is configured to use its old log format'
    severity: neutral
    match:
      - 'Deprecated ''--logger=capnslog'' flag is set'
    source: 'etcd-io/etcd server/embed/config.go @v3.4, and recordings of 3.4'
    examples:
      match:
        - '[WARNING] Deprecated ''--logger=capnslog'' flag is set; use ''--logger=zap'' flag instead'
      no-match:
        - '2026-01-05 10:00:00.584510 I | etcdmain: setting maximum number of CPUs to 2'

  - id: etcd/member-removed
    title: 'This etcd member was removed from the cluster'
    severity: error
    match:
      - match: 'the member has been permanently removed from the cluster'
        class: cluster-membership
        any-program: true
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "error", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "the member has been permanently removed from the cluster"}'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/message-not-processed
    title: 'An etcd member dropped a message from a peer'
    severity: neutral
    match:
      - 'failed to process Raft message'
    proves-not: 'That the peer is at fault: a member that is stopping refuses all messages.'
    source: 'etcd-io/etcd server/etcdserver/api/rafthttp @v3.4, and recordings of 3.4'
    examples:
      match:
        - '{"level":"warn","ts":"2026-01-05T10:00:00.000Z","caller":"rafthttp/peer.go:179","msg":"failed to process Raft message","error":"raft: stopped"}'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"rafthttp/peer.go:133","msg":"started remote peer","remote-peer-id":"4a3b52e0750f301c"}'

  - id: etcd/name-not-in-cluster
    title: "An etcd member's name is not in ETCD_INITIAL_CLUSTER"
    severity: error
    match:
      - match: 'couldn''t find local name "{name}" in the initial cluster configuration'
        class: setting-invalid
        object: '{name}'
        meaning: The name of this member is not in the list of members.
        fix: Use the same name in --name and --initial-cluster.
        source: etcd-io/etcd server/config/config.go @c34dc7ee
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "failed to start etcd", "error": "couldn''t find local name \"etcd3\" in the initial cluster configuration"}'
        - '2026-01-05 10:00:00.000000 C | etcdmain: couldn''t find local name "etcd3" in the initial cluster configuration'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/no-leader
    title: 'etcd has no leader'
    severity: error
    match:
      - match: 'etcdserver: no leader'
        class: not-ready-yet
        any-program: true
      - 'lost leader {leader:hex} at term'
      - 'serving /health false; no leader'
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "health check failed", "error": "etcdserver: no leader"}'
        - '{"level": "info", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "raft.node: 25e18fdb50e8f3e4 lost leader 4a3b52e0750f301c at term 3"}'
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "serving /health false; no leader"}'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/peer-inactive
    title: 'An etcd member currently cannot send to a peer'
    severity: neutral
    match:
      - 'peer became inactive (message send to peer failed)'
    proves-not: 'That the peer failed: a member also logs this when it stops.'
    source: 'etcd-io/etcd server/etcdserver/api/rafthttp @v3.4, and recordings of 3.4'
    examples:
      match:
        - '{"level":"warn","ts":"2026-01-05T10:00:00.000Z","caller":"rafthttp/peer_status.go:68","msg":"peer became inactive (message send to peer failed)","peer-id":"25e18fdb50e8f3e4","error":"failed to read 25e18fdb50e8f3e4 on stream MsgApp v2 (context canceled)"}'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"rafthttp/peer_status.go:51","msg":"peer became active","peer-id":"4a3b52e0750f301c"}'

  - id: etcd/peer-stream
    title: 'An etcd member opens or closes its streams to a peer'
    severity: neutral
    match:
      - 'established TCP streaming connection with remote peer'
      - 'closed TCP streaming connection with remote peer'
      - 'stopped TCP streaming connection with remote peer'
      - 'failed to find remote peer in cluster'
    proves-not: 'That the peer is down: members write this as a warning at each start, too.'
    source: 'etcd-io/etcd server/etcdserver/api/rafthttp @v3.4, and recordings of 3.4'
    examples:
      match:
        - '{"level":"warn","ts":"2026-01-05T10:00:00.000Z","caller":"rafthttp/stream.go:277","msg":"established TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"25e18fdb50e8f3e4","remote-peer-id":"4a3b52e0750f301c"}'
        - '{"level":"warn","ts":"2026-01-05T10:00:00.000Z","caller":"rafthttp/stream.go:291","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"25e18fdb50e8f3e4"}'
        - '{"level":"warn","ts":"2026-01-05T10:00:00.000Z","caller":"rafthttp/stream.go:301","msg":"stopped TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"25e18fdb50e8f3e4"}'
        - '{"level":"warn","ts":"2026-01-05T10:00:00.000Z","caller":"rafthttp/http.go:448","msg":"failed to find remote peer in cluster","local-member-id":"2ec187b8bde51b11","remote-peer-id-from":"25e18fdb50e8f3e4"}'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"rafthttp/peer.go:133","msg":"started remote peer","remote-peer-id":"4a3b52e0750f301c"}'

  - id: etcd/peer-unhealthy
    title: 'An etcd member cannot reach a peer'
    severity: neutral
    match:
      - 'prober detected unhealthy status'
      - 'failed to reach the peer URL'
      - 'lost TCP streaming connection with remote peer'
      - 'lost the TCP streaming connection with peer'
    also: [app/refused, app/unresolved]
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "prober detected unhealthy status", "error": "dial tcp 172.18.0.3:2380: connect: connection refused"}'
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "failed to reach the peer URL", "address": "http://etcd3:2380/version", "error": "dial tcp: lookup etcd3: i/o timeout"}'
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "lost TCP streaming connection with remote peer", "error": "EOF"}'
        - '2026-01-05 10:00:00.000000 W | rafthttp: lost the TCP streaming connection with peer 2ec187b8bde51b11 (stream MsgApp v2 reader)'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/ready
    shows: ready
    title: 'etcd serves clients'
    severity: info
    match:
      - match: 'ready to serve client requests'
        role: ready
        any-program: true
    identifies: true
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "info", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "ready to serve client requests"}'
        - '2026-01-05 10:00:00.000000 I | embed: ready to serve client requests'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/request-timeout
    title: 'etcd did not answer in time'
    severity: warning
    match:
      - 'etcdserver: request timed out'
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "apply failed", "error": "etcdserver: request timed out"}'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/simple-token
    title: 'etcd uses simple authentication tokens'
    severity: neutral
    match:
      - 'simple token is not cryptographically signed'
    proves-not: 'That anything is wrong: it is the default.'
    source: 'etcd-io/etcd server/auth/store.go @v3.4, and recordings of 3.4'
    examples:
      match:
        - '{"level":"warn","ts":"2026-01-05T10:00:00.000Z","caller":"auth/store.go:1380","msg":"simple token is not cryptographically signed"}'
        - '2026-01-05 10:00:00.584510 W | auth: simple token is not cryptographically signed'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"auth/store.go:500","msg":"enabled authentication"}'

  - id: etcd/slow
    title: 'etcd is slow: the disk or CPU cannot keep up'
    severity: warning
    match:
      - match: 'apply request took too long'
        role: noise
        meaning: The disk or the processor is slow for a moment.
      - 'slow fdatasync'
      - 'leader failed to send out heartbeat on time'
      - 'sync duration of {duration:word}, expected less than 1s'
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "apply request took too long", "took": "1.2s"}'
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "slow fdatasync", "took": "1.2s"}'
        - '{"level": "warn", "ts": "2026-01-05T10:00:00.000Z", "caller": "x/x.go:1", "msg": "leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk"}'
        - '2026-01-05 10:00:00.000000 W | wal: sync duration of 1.2s, expected less than 1s'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/space-exceeded
    title: 'etcd refuses writes: its backend quota is reached'
    severity: error
    match:
      - 'mvcc: database space exceeded'
      - 'alarm NOSPACE raised by peer'
    ends: [etcd/alarm-disarmed]
    proves-not: 'That a disk is full.'
    source: 'etcd-io/etcd server, and recordings of 3.4'
    examples:
      match:
        - 'etcdserver.api.v3rpc.rpctypes: etcdserver: mvcc: database space exceeded'
        - '2026-01-05 10:00:00.000000 W | etcdserver: alarm NOSPACE raised by peer 8e9e05c52164694d'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"embed/etcd.go:117","msg":"configuring peer listeners","listen-peer-urls":["http://0.0.0.0:2380"]}'

  - id: etcd/stepped-down
    title: 'An etcd leader stepped down because too few members responded'
    severity: neutral
    match:
      - 'stepped down to follower since quorum is not active'
    source: 'etcd-io/etcd raft/raft.go @v3.4, and recordings of 3.4'
    examples:
      match:
        - '{"level":"warn","ts":"2026-01-05T10:00:00.000Z","caller":"raft/raft.go:1017","msg":"25e18fdb50e8f3e4 stepped down to follower since quorum is not active"}'
      no-match:
        - '{"level":"info","ts":"2026-01-05T10:00:00.000Z","caller":"raft/raft.go:700","msg":"25e18fdb50e8f3e4 became follower at term 2"}'
