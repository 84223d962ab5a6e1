product: weaviate
rules:
  - id: weaviate/gossip/address-updated
    title: A node rejoined gossip with a new address
    severity: info
    match: 'memberlist: Updating address for left or failed node {node} from {old} to {new}'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: This node's container has a new address, and gossip accepted it.
    proves-not: A fault.
    source: weaviate/weaviate usecases/cluster/log_workaround.go (hashicorp/memberlist v0.5.2 state.go)
    examples:
      match:
        - '{"action":"memberlist","level":"info","msg":" memberlist: Updating address for left or failed node node2 from 172.21.0.2:7946 to 172.21.0.5:7946","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":" memberlist: Conflicting address for node1. Mine: 172.26.0.2:7100 Theirs: 172.26.0.4:7102 Old state: 2","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/addresses-invalid
    title: The gossip addresses of a node could not be set
    severity: error
    match: 'failed to configure memberlist addresses'
    proves: CLUSTER_BIND_ADDR or CLUSTER_ADVERTISE_ADDR cannot be used, and the process exits.
    proves-not: Which one, beyond the text.
    fix: Set CLUSTER_ADVERTISE_ADDR and CLUSTER_BIND_ADDR to IP addresses that this container can use.
    source: weaviate/weaviate usecases/cluster/state.go @v1.39.0
    examples:
      match:
        - '{"level":"error","msg":"failed to configure memberlist addresses: invalid AdvertiseAddr: x (must be a valid IP address)","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/alone
    title: A node sees no other gossip member
    severity: warning
    match: 'detected single node split-brain, attempting to rejoin memberlist cluster'
    versions: '>=1.30.7'
    identifies: true
    proves: At this moment this node was the only gossip member that it knew, although CLUSTER_JOIN names others.
    proves-not: 'A fault: nodes that start before their seed log it for some seconds.'
    check: >-
      Check that the hosts in CLUSTER_JOIN run, share a network with this node, and use that port as
      CLUSTER_GOSSIP_BIND_PORT.
    source: weaviate/weaviate usecases/cluster/state.go @v1.32.5; recording slow-disk-start-order@1.32.5
    examples:
      match:
        - '{"action":"memberlist_rejoin","level":"warning","msg":"detected single node split-brain, attempting to rejoin memberlist cluster","node_count":1,"time":"2026-11-23T00:16:32Z"}'
      no-match:
        - '{"action":"memberlist_rejoin","level":"info","msg":"Successfully rejoined the memberlist cluster","node_count":2,"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/configuration-invalid
    title: A node's gossip settings are invalid
    severity: error
    match: 'invalid cluster configuration: {reason:rest}'
    versions: '>=1.31.19'
    proves: A gossip setting has a value that this version refuses, and the process exits.
    proves-not: That other settings are right.
    fix: Correct the CLUSTER_ variable that the error names.
    source: weaviate/weaviate usecases/cluster/state.go @v1.39.0
    examples:
      match:
        - '{"action":"memberlist_init","level":"error","msg":"invalid cluster configuration: invalid AdvertiseAddr: weaviate (must be a valid IP address)","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":"memberlist configuration","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/configured
    title: The gossip settings with which a node starts
    severity: info
    match: 'memberlist configuration'
    where:
      action: '^memberlist_config$'
      hostname: '^{node:word}$'
    versions: '>=1.31.19'
    proves: The node is about to join gossip under this name.
    proves-not: That it joined.
    source: weaviate/weaviate usecases/cluster/state.go @v1.34.0
    examples:
      match:
        - '{"action":"memberlist_config","advertise_addr":"","advertise_port":0,"bind_addr":"0.0.0.0","bind_port":7100,"config_type":"LAN","hostname":"node1","level":"info","msg":"memberlist configuration","raft_multiplier":5,"tcp_timeout":"10s","time":"2026-11-23T00:06:25Z"}'
      no-match:
        - '{"action":"memberlist_init","error":"x","level":"error","msg":"memberlist join not successful","remote_hostname":["a"],"time":"2026-11-23T00:06:25Z"}'

  - id: weaviate/gossip/delegate-failed
    title: A node could not collect the status that it sends to its peers
    severity: warning
    match: 'delegate init failed'
    where:
      action: '^init_state'
    identifies: true
    proves: Peers do not know this node's free disk space and similar details.
    proves-not: That gossip itself fails.
    check: Check that PERSISTENCE_DATA_PATH exists in the container and can be read.
    source: weaviate/weaviate usecases/cluster/state.go @v1.25.0
    examples:
      match:
        - '{"action":"init_state.delete_init","level":"error","msg":"delegate init failed","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/disk-space-unknown
    title: A node could not read its free disk space
    severity: warning
    match:
      - 'disk space updater failed'
      - 'calculate disk space'
    where:
      level: 'error'
    proves: The free space of the data path could not be read; placement does not take it into account.
    proves-not: That the disk is full.
    check: Check that PERSISTENCE_DATA_PATH exists in the container and can be read.
    source: weaviate/weaviate usecases/cluster/delegate.go @v1.32.5
    examples:
      match:
        - '{"action":"delegate.local_state.disk_usage","error":"no such file or directory","level":"error","msg":"disk space updater failed","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"delegate.local_state.disk_usage","error":"no such file or directory","level":"error","msg":"calculate disk space","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/exchange-failed
    title: A gossip exchange was aborted
    severity: warning
    match:
      - 'memberlist: Failed push/pull merge: {reason:rest}'
      - 'memberlist: Failed to read remote state: {reason:rest}'
      - 'memberlist: Failed to push local state: {reason:rest}'
      - 'memberlist: Failed to send error: {reason:rest}'
      - 'memberlist: Failed to send ack: {reason:rest}'
      - 'memberlist: Failed to forward ack: {reason:rest}'
      - 'memberlist: Failed to send indirect ping: {reason:rest}'
      - 'memberlist: Failed to send nack: {reason:rest}'
      - 'failed to marshal local state'
      - 'failed to unmarshal remote state'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: A member could not be answered or understood at this moment.
    proves-not: That it is down.
    check: Run `logtriage cluster` to see whether all nodes know each other, and run the same version.
    source: weaviate/weaviate usecases/cluster/log_workaround.go (hashicorp/memberlist v0.5.2 net.go)
    examples:
      match:
        - '{"level":"error","msg":" memberlist: Failed to read remote state: EOF from=172.21.0.4:40001","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"error","msg":" memberlist: Failed to send ack: write udp [::]:7946-\u003e172.21.0.4:7946: sendto: operation not permitted from=172.21.0.4:7946","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":" memberlist: Push/Pull with node2 failed: x","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/exchange
    title: Gossip members exchange their state
    severity: neutral
    match:
      - 'memberlist: Stream connection from='
      - 'memberlist: Initiating push/pull sync with: '
      - 'memberlist: Failed UDP ping: {node:word} (timeout reached)'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: The node talks to a gossip member, or got one ping unanswered over UDP.
    proves-not: A fault.
    source: weaviate/weaviate usecases/cluster/log_workaround.go (hashicorp/memberlist v0.5.2); debug level only
    examples:
      match:
        - '{"level":"debug","msg":" memberlist: Stream connection from=192.168.64.3:59382","time":"2026-11-23T00:25:28Z"}'
        - 'time="2026-11-23T01:52:04Z" level=debug msg=" memberlist: Stream connection from=172.29.0.2:33892"'
        - '{"level":"debug","msg":" memberlist: Initiating push/pull sync with: node3 192.168.64.3:7104","time":"2026-11-23T00:26:13Z"}'
        - 'time="2026-11-23T01:52:04Z" level=debug msg=" memberlist: Initiating push/pull sync with:  172.29.0.4:7946"'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/http-on-gossip-port
    title: HTTP requests arrive at the gossip port
    severity: warning
    match:
      - 'memberlist: Received invalid msgType (71) from={address}:{port:int}'
      - 'memberlist: Received invalid msgType (72) from={address}:{port:int}'
      - 'memberlist: Received invalid msgType (80) from={address}:{port:int}'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: 'An HTTP client at this address uses the gossip port. When the address is a peer, its data requests go to the gossip port: the two ports of this node are equal, or the peer assumes the wrong one.'
    proves-not: Which client it is when the address is not a peer.
    also:
      - weaviate/gossip/invalid-message
    check: Check that CLUSTER_DATA_BIND_PORT is the gossip port plus one on every node; peers assume that.
    source: hashicorp/memberlist v0.5.2 and v0.5.4, through weaviate/weaviate usecases/cluster/log_workaround.go; recording data-port-clash@1.39.0
    examples:
      match:
        - '{"action":"memberlist","level":"error","msg":" memberlist: Received invalid msgType (71) from=192.168.16.4:35628","time":"2026-11-23T00:45:44Z"}'
      no-match:
        - '{"action":"memberlist","level":"error","msg":" memberlist: Received invalid msgType (22) from=172.21.0.4:35628","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/invalid-message
    title: A program that is not a gossip member connected to the gossip port
    severity: warning
    match: 'memberlist: Received invalid msgType ({type:int}) from={address}:{port:int}'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: A connection from this address sent bytes of another protocol to the gossip port.
    proves-not: 'Harm: a scanner does it too. Types 71, 72 and 80 are HTTP.'
    also:
      - weaviate/gossip/http-on-gossip-port
    source: hashicorp/memberlist v0.5.2 and v0.5.4, through weaviate/weaviate usecases/cluster/log_workaround.go; recording data-port-clash@1.39.0
    examples:
      match:
        - '{"action":"memberlist","level":"error","msg":" memberlist: Received invalid msgType (71) from=192.168.16.4:35628","time":"2026-11-23T00:45:44Z"}'
      no-match:
        - '{"action":"memberlist_init","error":"1 error occurred:\n\t* Failed to join 172.21.0.2:8080: received invalid msgType (72), expected pushPullMsg (6) from=172.21.0.2:8080\n\n","level":"error","msg":"memberlist join not successful","remote_hostname":["weaviate:8080"],"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/join-attempt-failed
    title: One gossip member could not be joined
    severity: neutral
    match:
      - 'memberlist: Failed to join {address}: {reason:rest}'
      - 'memberlist: failed to join {address}: {reason:rest}'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: One address of CLUSTER_JOIN did not answer at this attempt.
    proves-not: 'A fault: one that answers is enough.'
    source: hashicorp/memberlist v0.5.2 and v0.5.4, through weaviate/weaviate usecases/cluster/log_workaround.go; debug level only
    examples:
      match:
        - '{"level":"debug","msg":" memberlist: Failed to join 192.168.112.3:7100: dial tcp 192.168.112.3:7100: connect: connection refused","time":"2026-11-23T00:59:26Z"}'
        - 'time="2026-11-23T01:52:01Z" level=debug msg=" memberlist: Failed to join 172.29.0.4:7946: dial tcp 172.29.0.4:7946: connect: connection refused"'
        - '{"action":"memberlist","level":"debug","msg":" memberlist: failed to join 192.168.0.4:7100: dial tcp 192.168.0.4:7100: connect: connection refused","time":"2026-11-23T00:29:17Z"}'
      no-match:
        - '{"level":"warning","msg":" memberlist: Failed to resolve x: no such host","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/join-failed-repeatedly
    title: A node keeps exiting because it cannot join gossip
    severity: error
    match: 'memberlist join not successful'
    where:
      action: '^memberlist_init$'
      level: 'error'
      remote_hostname:
        - '^["{host}"'
        - '^[{host}]$'
    identifies: true
    rate: {count: 5, within: 5m}
    proves: 'Restarts do not help: the hosts or ports in CLUSTER_JOIN have been unreachable for minutes.'
    proves-not: Whether the setting or the nodes there are at fault.
    also:
      - weaviate/gossip/join-failed
      - weaviate/gossip/join-refused
    check: >-
      Check that the hosts in CLUSTER_JOIN run, share a network with this node, and use that port as
      CLUSTER_GOSSIP_BIND_PORT.
    source: weaviate/weaviate usecases/cluster/state.go @v1.32.5
    examples:
      match:
        - '{"action":"memberlist_init","error":"1 error occurred:\n\t* Failed to join 192.168.240.6:7946: dial tcp 192.168.240.6:7946: connect: connection refused\n\n","level":"error","msg":"memberlist join not successful","remote_hostname":["vector-db-0"],"time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:01Z" level=error msg="memberlist join not successful" action=memberlist_init error="1 error occurred:\n\t* Failed to join 172.29.0.4:7946: dial tcp 172.29.0.4:7946: connect: connection refused\n\n" remote_hostname="[vector-db-0]"'
      no-match:
        - '{"action":"memberlist_init","level":"warning","msg":"memberlist join not successful, periodic rejoin will retry: x","remote_hostname":["x"],"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/join-failed
    title: A node could not reach any gossip member and exited at startup
    severity: info
    match: 'memberlist join not successful'
    where:
      action: '^memberlist_init$'
      remote_hostname:
        - '^["{host}"'
        - '^[{host}]$'
      error:
        - 'ailed to join {address}: {reason:rest}'
        - 'ailed to resolve {address}: {reason:rest}'
        - '{reason:rest}'
    identifies: true
    proves: None of the hosts in CLUSTER_JOIN let this node into gossip, and the process exited.
    proves-not: 'A lasting fault: a node that starts before its peers is restarted by its policy and then joins.'
    also:
      - weaviate/gossip/join-failed-repeatedly
      - weaviate/gossip/join-refused
    source: weaviate/weaviate usecases/cluster/state.go @v1.32.5 and @v1.39.0
    examples:
      match:
        - '{"action":"memberlist_init","error":"1 error occurred:\n\t* Failed to join 192.168.240.6:7946: dial tcp 192.168.240.6:7946: connect: connection refused\n\n","level":"error","msg":"memberlist join not successful","remote_hostname":["vector-db-0"],"time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:01Z" level=error msg="memberlist join not successful" action=memberlist_init error="1 error occurred:\n\t* Failed to join 172.29.0.4:7946: dial tcp 172.29.0.4:7946: connect: connection refused\n\n" remote_hostname="[vector-db-0]"'
      no-match:
        - '{"action":"memberlist_rejoin","error":"1 error occurred:\n\t* Failed to join 172.21.0.2:7946: x\n\n","level":"error","msg":"memberlist rejoin not successful","remote_hostname":["weaviate"],"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/join-host-unresolvable
    title: The first host in CLUSTER_JOIN cannot be resolved
    severity: warning
    match: 'specified hostname to join cluster cannot be resolved'
    where:
      remote_hostname: '^{host:word}$'
    identifies: true
    proves: 'When this node started, the first host of CLUSTER_JOIN had no address, and no other entry was tried: the node began alone in gossip.'
    proves-not: Whether the name is wrong or its container was not there yet; that it is still alone.
    source: weaviate/weaviate usecases/cluster/state.go @v1.32.5 and @v1.39.0; recording cluster-join-wrong-host@1.32.5
    examples:
      match:
        - '{"action":"cluster_attempt_join","error":"lookup weaviate-node-1 on 127.0.0.11:53: no such host","level":"warning","msg":"specified hostname to join cluster cannot be resolved. This is fineif this is the first node of a new cluster, but problematic otherwise.","remote_hostname":"weaviate-node-1:7100","time":"2026-11-23T00:07:23Z"}'
        - '{"action":"cluster_attempt_join","level":"warning","msg":"specified hostname to join cluster cannot be resolved. This is fine if this is the first node of a new cluster, but problematic otherwise: lookup weaviate-node-1 on 127.0.0.11:53: no such host","remote_hostname":"weaviate-node-1:7100","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"memberlist_init","error":"1 error occurred:\n\t* Failed to resolve x: no such host\n\n","level":"error","msg":"memberlist join not successful","remote_hostname":["x"],"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/join-not-gossip
    title: The port in CLUSTER_JOIN serves a protocol other than gossip
    severity: error
    match: 'received invalid msgType ({type:int}), expected pushPullMsg'
    proves: >-
      A server that is not a gossip member answered at this address: CLUSTER_JOIN holds the port of
      another protocol (72 is HTTP).
    proves-not: Which port gossip really uses there.
    also:
      - weaviate/gossip/join-failed
      - weaviate/gossip/join-failed-repeatedly
    source: recorded at 1.32.5 with the REST port in CLUSTER_JOIN
    examples:
      match:
        - '{"action":"memberlist_init","error":"1 error occurred:\n\t* Failed to join 172.21.0.2:8080: received invalid msgType (72), expected pushPullMsg (6) from=172.21.0.2:8080\n\n","level":"error","msg":"memberlist join not successful","remote_hostname":["weaviate:8080"],"time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"memberlist","level":"error","msg":" memberlist: Received invalid msgType (71) from=172.21.0.4:35628","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/join-refused
    title: The gossip port in CLUSTER_JOIN refused the connection
    severity: info
    match: 'memberlist join not successful'
    where:
      error: 'ailed to join {address}: dial tcp {}connection refused'
    proves: At this address nothing listened on the port that CLUSTER_JOIN gives, at this moment.
    proves-not: 'Whether the port is wrong or the node there was not up yet: it is wrong when it repeats after that node is up.'
    also:
      - weaviate/gossip/join-failed
      - weaviate/gossip/join-failed-repeatedly
    source: recordings healthy-raft@1.27.27 (a start race), cluster-join-wrong-port@1.39.0 (kind)
    examples:
      match:
        - '{"action":"memberlist_init","error":"1 error occurred:\n\t* Failed to join 192.168.240.6:7946: dial tcp 192.168.240.6:7946: connect: connection refused\n\n","level":"error","msg":"memberlist join not successful","remote_hostname":["vector-db-0"],"time":"2026-11-23T01:47:51Z"}'
        - 'time="2026-11-23T01:52:01Z" level=error msg="memberlist join not successful" action=memberlist_init error="1 error occurred:\n\t* Failed to join 172.29.0.4:7946: dial tcp 172.29.0.4:7946: connect: connection refused\n\n" remote_hostname="[vector-db-0]"'
      no-match:
        - '{"action":"memberlist_init","error":"1 error occurred:\n\t* Failed to join 172.21.0.2:8080: received invalid msgType (72), expected pushPullMsg (6) from=172.21.0.2:8080\n\n","level":"error","msg":"memberlist join not successful","remote_hostname":["weaviate:8080"],"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/join-retrying
    title: A node could not reach any gossip member and continues alone for now
    severity: warning
    match:
      - 'memberlist join not successful, continuing as single-node cluster: {reason:rest}'
      - 'memberlist join not successful, periodic rejoin will retry: {reason:rest}'
    versions: '>=1.36.23'
    identifies: true
    proves: No host in CLUSTER_JOIN was reachable during startup; this node runs without gossip peers.
    proves-not: 'That it stays so: where more than one voter is expected the join is repeated.'
    check: >-
      Check that the hosts in CLUSTER_JOIN run, share a network with this node, and use that port as
      CLUSTER_GOSSIP_BIND_PORT.
    source: weaviate/weaviate usecases/cluster/state.go @v1.39.0
    examples:
      match:
        - '{"action":"memberlist_init","level":"warning","msg":"memberlist join not successful, periodic rejoin will retry: 1 error occurred:\n\t* failed to join 172.21.0.2:7946: dial tcp 172.21.0.2:7946: connect: connection refused\n\n","remote_hostname":["weaviate"],"time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"memberlist_init","error":"1 error occurred:\n\t* Failed to join 172.21.0.2:7946: dial tcp 172.21.0.2:7946: connect: connection refused\n\n","level":"error","msg":"memberlist join not successful","remote_hostname":["weaviate"],"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/joined
    title: A node joined gossip after running without peers
    severity: info
    match:
      - 'Successfully rejoined the memberlist cluster'
      - 'successfully rejoined cluster'
    where:
      action:
        - '^memberlist_rejoin$'
        - '^periodic_rejoin$'
    identifies: true
    ends:
      - weaviate/gossip/periodic-rejoin-failed
      - weaviate/gossip/join-retrying
      - weaviate/gossip/resolve-failed
      - weaviate/gossip/join-host-unresolvable
    proves: A host of CLUSTER_JOIN let this node into gossip.
    proves-not: That it stays in, when the same line repeats.
    also:
      - weaviate/gossip/rejoined
    source: weaviate/weaviate usecases/cluster/state.go @v1.32.5 and @v1.39.0 (debug level there)
    examples:
      match:
        - '{"action":"memberlist_rejoin","level":"info","msg":"Successfully rejoined the memberlist cluster","node_count":1,"time":"2026-11-23T00:16:32Z"}'
        - '{"action":"periodic_rejoin","level":"debug","msg":"Successfully rejoined the memberlist cluster","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"periodic_rejoin","level":"debug","msg":"successfully rejoined cluster","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"memberlist_rejoin","level":"warning","msg":"detected single node split-brain, attempting to rejoin memberlist cluster","node_count":1,"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/leave-noise
    title: Gossip was closed
    severity: neutral
    match:
      - 'memberlist: Leave but we''re not in the node map'
      - 'Failed to shutdown transport'
      - 'memberlist shutdown after failed init'
      - 'memberlist: Error accepting TCP connection: {}use of closed network connection'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: The node stops.
    proves-not: A fault.
    source: weaviate/weaviate usecases/cluster/log_workaround.go (hashicorp/memberlist v0.5.2)
    examples:
      match:
        - '{"level":"warning","msg":" memberlist: Leave but we''re not in the node map.","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/leaving
    title: A stopping node leaves gossip cleanly
    severity: neutral
    match:
      - 'marking node as gracefully leaving...'
      - 'successfully marked as leaving in memberlist'
    identifies: true
    proves: The node stops cleanly and tells its peers.
    proves-not: A fault.
    source: weaviate/weaviate usecases/cluster/state.go @v1.39.0
    examples:
      match:
        - '{"level":"info","msg":"marking node as gracefully leaving...","time":"2026-11-23T00:47:40Z"}'
        - '{"level":"info","msg":"successfully marked as leaving in memberlist","time":"2026-11-23T00:47:40Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Shutting down... ","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/listener-failed
    title: A node cannot receive gossip
    severity: error
    match:
      - 'memberlist: Error accepting TCP connection: {reason:rest}'
      - 'memberlist: Error reading UDP packet: {reason:rest}'
    unless:
      - 'use of closed network connection'
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: The gossip listener got an error from the system.
    proves-not: That it lasts.
    check: 'Read the system''s error in the line. For too many open files, raise `ulimits: nofile` of the service.'
    source: weaviate/weaviate usecases/cluster/log_workaround.go (hashicorp/memberlist v0.5.2 net_transport.go)
    examples:
      match:
        - '{"level":"error","msg":" memberlist: Error reading UDP packet: read udp [::]:7946: i/o timeout","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/log-unparsable
    title: A gossip log line could not be parsed
    severity: neutral
    match:
      - 'unable to parse memberlist log message'
      - 'unable to parse memberlist log level from message'
    identifies: true
    proves: One line of the gossip library is missing here.
    proves-not: A fault.
    source: weaviate/weaviate usecases/cluster/log_workaround.go @v1.32.5
    examples:
      match:
        - '{"level":"warning","msg":"unable to parse memberlist log message","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"warning","msg":"unable to parse memberlist log level from message","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/marked-failed
    title: A gossip member was declared dead
    severity: warning
    match: 'memberlist: Marking {node} as failed, suspect timeout reached ({confirmations:int} peer confirmations)'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: The member did not answer for the whole suspicion time and left the node list of this node.
    proves-not: Whether it is stopped, starved or cut off; that it is still away.
    source: hashicorp/memberlist v0.5.2 and v0.5.4, through weaviate/weaviate usecases/cluster/log_workaround.go
    examples:
      match:
        - '{"level":"info","msg":" memberlist: Marking node3 as failed, suspect timeout reached (0 peer confirmations)","time":"2026-11-23T00:16:31Z"}'
      no-match:
        - '{"level":"info","msg":" memberlist: Suspect node3 has failed, no acks received","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/member-event
    title: A gossip member joined, left or changed
    severity: neutral
    match:
      - 'node joined cluster'
      - 'node left cluster'
      - 'node updated in cluster'
    where:
      action: '^memberlist_event$'
      node: '^{node:word}$'
    versions: '>=1.34.20'
    identifies: true
    proves: The gossip list of this node changed.
    proves-not: A fault.
    source: weaviate/weaviate usecases/cluster/events.go @v1.39.0; debug level only
    examples:
      match:
        - '{"action":"memberlist_event","event":"join","level":"debug","msg":"node joined cluster","node":"node1","node_addr":"192.168.0.4","time":"2026-11-23T00:56:07Z"}'
        - '{"action":"memberlist_event","event":"leave","level":"debug","msg":"node left cluster","node":"node2","node_addr":"192.168.0.3","time":"2026-11-23T00:56:16Z"}'
      no-match:
        - '{"action":"bootstrap","leader":"172.21.0.2:8300","level":"info","msg":"successfully joined cluster","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/member-refused
    title: A gossip member was not accepted
    severity: warning
    match:
      - 'memberlist: Ignoring an alive message for ''{node}'''
      - 'memberlist: ignoring alive message for ''{node}'''
      - 'memberlist: Rejected node {node:word}'
      - 'memberlist: Rejected IP update from'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: This node does not take the other one into its list.
    proves-not: Why, beyond the text.
    check: Run `logtriage cluster` to see whether all nodes know each other, and run the same version.
    source: weaviate/weaviate usecases/cluster/log_workaround.go (hashicorp/memberlist v0.5.2 state.go)
    examples:
      match:
        - '{"level":"warning","msg":" memberlist: Ignoring an alive message for ''node2'' (172.21.0.4:7946) because protocol version(s) are wrong: 1 \u003c= 0 \u003c= 5 should be \u003e0","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/message-undecodable
    title: A gossip message could not be read
    severity: warning
    match:
      - 'memberlist: failed to receive: {reason:rest}'
      - 'memberlist: failed to receive and remove the stream label header'
      - 'memberlist: unexpected double'
      - 'memberlist: discarding stream with unacceptable label'
      - 'memberlist: discarding packet with unacceptable label'
      - 'memberlist: Decrypt packet failed'
      - 'memberlist: Got invalid checksum for UDP packet'
      - 'memberlist: missing message type byte'
      - 'memberlist: msg type ({type:int}) not supported'
      - 'memberlist: Message type ({type:int}) not supported'
      - 'memberlist: Failed to decode {what}: {reason:rest}'
      - 'memberlist: Failed to decompress payload'
      - 'memberlist: UDP packet too short'
      - 'memberlist: Failed to receive user message'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: The gossip port received bytes that are not a complete gossip message.
    proves-not: 'Harm: a probe, a scanner or a cut connection shows it too.'
    check: Find out who has the sender's address. If it is a node, compare its ports with those of the others.
    source: weaviate/weaviate usecases/cluster/log_workaround.go (hashicorp/memberlist v0.5.1 to v0.5.4 net.go)
    examples:
      match:
        - '{"level":"error","msg":" memberlist: failed to receive: EOF from=172.21.0.9:51234","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"memberlist","level":"error","msg":" memberlist: msg type (22) not supported from=172.21.0.9:51234","time":"2026-01-02T03:04:05Z"}'
        - '{"level":"error","msg":" memberlist: Failed to decode ping request: msgpack decode error [pos 1]: EOF from=172.21.0.9:51234","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":" memberlist: Received invalid msgType (71) from=172.21.0.4:35628","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/name-conflict-alive
    title: Two live nodes claim the same node name
    severity: error
    match: 'memberlist: Conflicting address for {node}. Mine: {mine} Theirs: {theirs} Old state: 0'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: The name was in use by a live member when another address claimed it.
    proves-not: 'A setting at fault, when it stops after a moment: containers that swapped addresses cause it too.'
    also:
      - weaviate/gossip/name-conflict
    check: Find the two containers that have this CLUSTER_HOSTNAME. Do not rename a node that holds data.
    source: hashicorp/memberlist v0.5.2 and v0.5.4, through weaviate/weaviate usecases/cluster/log_workaround.go; recording duplicate-hostname@1.32.5
    examples:
      match:
        - '{"level":"error","msg":" memberlist: Conflicting address for node1. Mine: 172.26.0.2:7100 Theirs: 172.26.0.4:7102 Old state: 0","time":"2026-11-23T00:08:35Z"}'
      no-match:
        - '{"level":"error","msg":" memberlist: Conflicting address for node1. Mine: 172.26.0.2:7100 Theirs: 172.26.0.4:7102 Old state: 2","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/name-conflict
    title: Two addresses claim the same node name
    severity: warning
    match: 'memberlist: Conflicting address for {node}. Mine: {mine} Theirs: {theirs} Old state: {state:int}'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: Gossip heard one node name from two different addresses.
    proves-not: 'Two nodes with one name: a container that comes back with a new address causes it too (old state 2).'
    also:
      - weaviate/gossip/name-conflict-alive
    source: hashicorp/memberlist v0.5.2 and v0.5.4, through weaviate/weaviate usecases/cluster/log_workaround.go; recording duplicate-hostname@1.32.5
    examples:
      match:
        - '{"level":"error","msg":" memberlist: Conflicting address for node1. Mine: 172.26.0.2:7100 Theirs: 172.26.0.4:7102 Old state: 0","time":"2026-11-23T00:08:35Z"}'
      no-match:
        - '{"level":"info","msg":" memberlist: Updating address for left or failed node node2 from 172.21.0.2:7946 to 172.21.0.3:7946","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/network-unreachable
    title: A node has no route to its peers
    severity: error
    match:
      - 'memberlist: Failed to send {}network is unreachable'
      - 'memberlist: Failed to send {}no route to host'
      - 'memberlist: Failed to send {}network is down'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: The container had no network to its peers at this moment.
    proves-not: That it is still so.
    also:
      - weaviate/gossip/send-failed
    check: See with `docker inspect` whether the container is still attached to the network of its peers.
    source: hashicorp/memberlist v0.5.2 and v0.5.4, through weaviate/weaviate usecases/cluster/log_workaround.go; recording partition-and-heal@1.32.5
    examples:
      match:
        - '{"level":"error","msg":" memberlist: Failed to send UDP ping: write udp [::]:7104-\u003e192.168.128.3:7102: sendto: network is unreachable","time":"2026-11-23T00:59:39Z"}'
      no-match:
        - '{"level":"error","msg":" memberlist: Push/Pull with node2 failed: dial tcp 127.0.0.1:7946: connect: connection refused","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/no-private-address
    title: A node has no private address to advertise
    severity: error
    match:
      - match: 'No private IP address found, and explicit IP not provided'
        class: setting-invalid
        object: CLUSTER_ADVERTISE_ADDR
        meaning: The container has no private address to advertise to the other nodes.
        fix: Set CLUSTER_ADVERTISE_ADDR to the address by which the others reach it.
        source: read in logs of Weaviate 1.19 to 1.32
    proves: The container has no address of a private range, and CLUSTER_ADVERTISE_ADDR is not set.
    proves-not: Which address is the right one.
    also:
      - weaviate/gossip/not-created
    source: weaviate/weaviate usecases/cluster/state.go (hashicorp/memberlist v0.5.1 net_transport.go)
    examples:
      match:
        - '{"action":"memberlist_init","bind_port":7946,"error":"Failed to get final advertise address: No private IP address found, and explicit IP not provided","hostname":"node1","level":"error","msg":"memberlist not created","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"memberlist_init","error":"listen tcp 0.0.0.0:7946: bind: address already in use","level":"error","msg":"memberlist not created","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/not-created
    title: A node could not start its gossip
    severity: error
    match:
      - 'memberlist not created: {reason:rest}'
      - 'memberlist not created'
    identifies: true
    proves: The gossip listener could not be created, and the process exits.
    proves-not: Which setting is at fault, beyond the text.
    check: >-
      Read the reason in the line. Check that no two CLUSTER_ or RAFT_ ports of this node are the same, and that its
      address belongs to the container.
    source: weaviate/weaviate usecases/cluster/state.go @v1.32.5 and @v1.39.0
    examples:
      match:
        - '{"action":"memberlist_init","level":"error","msg":"memberlist not created: context deadline exceeded","time":"2026-01-02T03:04:05Z"}'
        - '{"action":"memberlist_init","level":"error","msg":"memberlist not created","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"memberlist_init","error":"x","level":"error","msg":"memberlist join not successful","remote_hostname":["x"],"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/overloaded
    title: A node does not keep up with gossip
    severity: warning
    match:
      - 'memberlist: handler queue full, dropping message'
      - 'memberlist: Too many pending push/pull requests'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: The node is too busy, or floods of gossip arrive.
    proves-not: That a member is down.
    check: Look at the node's CPU use with `docker stats --no-stream`, and at the load of its disk.
    source: weaviate/weaviate usecases/cluster/log_workaround.go (hashicorp/memberlist v0.5.2 net.go)
    examples:
      match:
        - '{"level":"warning","msg":" memberlist: handler queue full, dropping message (3) from=172.21.0.4:7946","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/periodic-rejoin-failed
    title: A node sees too few gossip members and could not reach the missing ones
    severity: warning
    match: 'rejoin attempt failed (will retry): {reason:rest}'
    where:
      action: '^periodic_rejoin$'
    versions: '>=1.34.20'
    identifies: true
    proves: Fewer members than RAFT_BOOTSTRAP_EXPECT are in gossip, and this attempt to reach the others failed.
    proves-not: Whether the setting or the peers are at fault.
    also:
      - weaviate/gossip/resolve-failed
    check: >-
      Check that the hosts in CLUSTER_JOIN run, share a network with this node, and use that port as
      CLUSTER_GOSSIP_BIND_PORT.
    source: weaviate/weaviate usecases/cluster/state.go @v1.39.0
    examples:
      match:
        - '{"action":"periodic_rejoin","join_addresses":["weaviate-node-1:7100"],"level":"error","msg":"rejoin attempt failed (will retry): 1 error occurred:\n\t* failed to resolve weaviate-node-1:7100: lookup weaviate-node-1 on 127.0.0.11:53: no such host\n\n","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"memberlist_rejoin","error":"x","level":"error","msg":"memberlist rejoin not successful","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/ping-failed
    title: A gossip member did not answer over TCP either
    severity: warning
    match: 'memberlist: Failed fallback TCP ping: {reason:rest}'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: The member did not answer UDP and did not answer TCP in time.
    proves-not: Whether it is starved, stopped or cut off.
    source: hashicorp/memberlist v0.5.2 and v0.5.4, through weaviate/weaviate usecases/cluster/log_workaround.go
    examples:
      match:
        - '{"level":"error","msg":" memberlist: Failed fallback TCP ping: timeout 1s: read tcp 172.30.0.2:56270-\u003e172.30.0.3:7104: i/o timeout","time":"2026-11-23T00:11:15Z"}'
      no-match:
        - '{"level":"debug","msg":" memberlist: Failed UDP ping: node3 (timeout reached)","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/port-busy
    title: The gossip port is already in use
    severity: error
    match:
      - 'Could not set up network transport: {}address already in use'
      - 'memberlist not created: {}address already in use'
    proves: Something else in this container or network namespace listens on the gossip port.
    proves-not: What it is.
    also:
      - weaviate/gossip/not-created
    source: weaviate/weaviate usecases/cluster/state.go @v1.32.5
    examples:
      match:
        - '{"action":"memberlist_init","bind_port":7946,"error":"Could not set up network transport: failed to obtain an address: Failed to start TCP listener on \"0.0.0.0\" port 7946: listen tcp 0.0.0.0:7946: bind: address already in use","hostname":"node1","level":"error","msg":"memberlist not created","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"memberlist_init","error":"Failed to get final advertise address: No private IP address found, and explicit IP not provided","level":"error","msg":"memberlist not created","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/public-address
    title: Gossip is bound to a public address
    severity: info
    match: 'memberlist: Binding to public address without encryption!'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: The gossip port listens on an address outside the private ranges.
    proves-not: That it can be reached from outside.
    source: weaviate/weaviate usecases/cluster/log_workaround.go (hashicorp/memberlist v0.5.2)
    examples:
      match:
        - '{"level":"warning","msg":" memberlist: Binding to public address without encryption!","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/push-pull-failed
    title: A node could not exchange gossip state with a member
    severity: warning
    match: 'memberlist: Push/Pull with {node} failed: {reason:rest}'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: A full exchange of gossip state with that member failed at the address that it advertises.
    proves-not: 'That the member is down: an advertised address that leads elsewhere shows the same.'
    check: See with `docker ps --all` whether the peer in the line runs. If it does, read its log at the same time.
    source: hashicorp/memberlist v0.5.2 and v0.5.4, through weaviate/weaviate usecases/cluster/log_workaround.go; recording advertise-bad-address@1.32.5
    examples:
      match:
        - '{"level":"error","msg":" memberlist: Push/Pull with node2 failed: dial tcp 127.0.0.1:7946: connect: connection refused","time":"2026-11-23T00:17:19Z"}'
      no-match:
        - '{"level":"debug","msg":" memberlist: Initiating push/pull sync with: node2 172.21.0.2:7946","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/refuting
    title: A node refuted a report that it had failed
    severity: neutral
    match:
      - 'memberlist: Refuting a suspect message (from: {node})'
      - 'memberlist: Refuting a dead message (from: {node})'
      - 'memberlist: Refuting an alive message for ''{node}'''
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: Another member suspected that this node had failed, but it was alive.
    proves-not: 'A fault: load, a restart or a short network outage causes it.'
    source: hashicorp/memberlist v0.5.2 and v0.5.4, through weaviate/weaviate usecases/cluster/log_workaround.go
    examples:
      match:
        - '{"level":"warning","msg":" memberlist: Refuting a suspect message (from: node1)","time":"2026-11-23T00:16:32Z"}'
        - '{"action":"memberlist","level":"warning","msg":" memberlist: Refuting a dead message (from: node3)","time":"2026-11-23T00:47:54Z"}'
        - '{"level":"warning","msg":" memberlist: Refuting an alive message for ''node2'' (172.19.0.4:7102) meta:([123 34 114 101 115 116 95 112 111 114 116 34 58 55 49 48 51 44 34 103 114 112 99 95 112 111 114 116 34 58 56 48 56 48 125] VS [123 34 114 101 115 116 95 112 111 114 116 34 58 55 49 48 51 44 34 103 114 112 99 95 112 111 114 116 34 58 56 48 56 48 125]), vsn:([1 5 2 0 0 0] VS [1 5 2 0 0 0])","time":"2026-11-23T00:18:20Z"}'
      no-match:
        - '{"level":"info","msg":" memberlist: Suspect node3 has failed, no acks received","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/rejoin-failed
    title: An isolated node could not rejoin gossip
    severity: warning
    match: 'memberlist rejoin not successful'
    where:
      action: '^memberlist_rejoin$'
      error:
        - 'ailed to join {address}: {reason:rest}'
        - 'ailed to resolve {address}: {reason:rest}'
        - '{reason:rest}'
    versions: '>=1.30.7'
    identifies: true
    proves: This node saw no other gossip member, and the hosts of CLUSTER_JOIN did not let it in.
    proves-not: Whether the setting or the peers are at fault.
    also:
      - weaviate/gossip/resolve-failed
    source: weaviate/weaviate usecases/cluster/state.go @v1.32.5; recordings cluster-join-wrong-host@1.32.5, quorum-lost@1.32.5
    examples:
      match:
        - '{"action":"memberlist_rejoin","error":"1 error occurred:\n\t* Failed to resolve weaviate-node-1:7100: lookup weaviate-node-1 on 127.0.0.11:53: no such host\n\n","level":"error","msg":"memberlist rejoin not successful","remote_hostname":["weaviate-node-1:7100"],"time":"2026-11-23T00:07:24Z"}'
      no-match:
        - '{"action":"memberlist_init","error":"x","level":"error","msg":"memberlist join not successful","remote_hostname":["x"],"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/rejoined
    title: An isolated node rejoined gossip
    severity: info
    match: 'Successfully rejoined the memberlist cluster'
    versions: '>=1.30.7'
    identifies: true
    ends:
      - weaviate/gossip/alone
      - weaviate/gossip/rejoin-failed
      - weaviate/gossip/resolve-failed
      - weaviate/gossip/join-host-unresolvable
    proves: A host of CLUSTER_JOIN let this node into gossip again.
    proves-not: That it stays in, when the same line repeats.
    also:
      - weaviate/gossip/joined
    source: weaviate/weaviate usecases/cluster/state.go @v1.32.5
    examples:
      match:
        - '{"action":"memberlist_rejoin","level":"info","msg":"Successfully rejoined the memberlist cluster","node_count":1,"time":"2026-11-23T00:16:32Z"}'
      no-match:
        - '{"action":"memberlist_rejoin","level":"warning","msg":"detected single node split-brain, attempting to rejoin memberlist cluster","node_count":1,"time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/resolve-failed
    title: Gossip could not resolve a host of CLUSTER_JOIN
    severity: warning
    match:
      - 'memberlist: Failed to resolve {host}: {reason:rest}'
      - 'memberlist: failed to resolve {host}: {reason:rest}'
      - '* Failed to resolve {host}: {reason:rest}'
      - '* failed to resolve {host}: {reason:rest}'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: At this moment the name had no address in the network of this container.
    proves-not: 'That the name is wrong: it is also unknown while its container is stopped.'
    also:
      - weaviate/gossip/rejoin-failed
    check: >-
      Check that the hosts in CLUSTER_JOIN run, share a network with this node, and use that port as
      CLUSTER_GOSSIP_BIND_PORT.
    source: hashicorp/memberlist v0.5.2 and v0.5.4, through weaviate/weaviate usecases/cluster/log_workaround.go; recording cluster-join-wrong-host@1.32.5
    examples:
      match:
        - '{"level":"warning","msg":" memberlist: Failed to resolve weaviate-node-1:7100: lookup weaviate-node-1 on 127.0.0.11:53: no such host","time":"2026-11-23T00:07:24Z"}'
        - '{"action":"memberlist_rejoin","error":"1 error occurred:\n\t* Failed to resolve weaviate-node-1:7100: lookup weaviate-node-1 on 127.0.0.11:53: no such host\n\n","level":"error","msg":"memberlist rejoin not successful","remote_hostname":["weaviate-node-1:7100"],"time":"2026-11-23T00:07:24Z"}'
        - '{"action":"memberlist","level":"warning","msg":" memberlist: failed to resolve weaviate-node-1:7100: lookup weaviate-node-1 on 127.0.0.11:53: no such host","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"debug","msg":" memberlist: Failed to join 172.21.0.2:7946: dial tcp 172.21.0.2:7946: connect: connection refused","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/send-failed
    title: A gossip message could not be sent
    severity: warning
    match:
      - 'memberlist: Failed to send gossip to {address}: {reason:rest}'
      - 'memberlist: Failed to send UDP ping: {reason:rest}'
      - 'memberlist: Failed to send indirect UDP ping: {reason:rest}'
      - 'memberlist: Failed to send UDP compound ping and suspect message to {address}: {reason:rest}'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: The network of this container refused to send to a gossip member.
    proves-not: How long that lasted.
    also:
      - weaviate/gossip/network-unreachable
    check: See with `docker inspect` whether the container is still attached to the network of its peers.
    source: hashicorp/memberlist v0.5.2 and v0.5.4, through weaviate/weaviate usecases/cluster/log_workaround.go
    examples:
      match:
        - '{"level":"error","msg":" memberlist: Failed to send gossip to 192.168.128.2:7100: write udp [::]:7104-\u003e192.168.128.2:7100: sendto: network is unreachable","time":"2026-11-23T00:59:40Z"}'
        - '{"level":"error","msg":" memberlist: Failed to send UDP ping: write udp [::]:7104-\u003e192.168.128.3:7102: sendto: network is unreachable","time":"2026-11-23T00:59:39Z"}'
        - '{"level":"error","msg":" memberlist: Failed to send indirect UDP ping: write udp [::]:7104-\u003e192.168.128.2:7100: sendto: network is unreachable","time":"2026-11-23T00:59:39Z"}'
        - '{"level":"error","msg":" memberlist: Failed to send UDP compound ping and suspect message to 192.168.128.3:7102: write udp [::]:7104-\u003e192.168.128.3:7102: sendto: network is unreachable","time":"2026-11-23T00:59:40Z"}'
      no-match:
        - '{"level":"error","msg":" memberlist: Failed fallback TCP ping: timeout 1s: read tcp 172.21.0.2:1-\u003e172.21.0.3:2: i/o timeout","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/suspect
    title: A gossip member did not answer
    severity: info
    match: 'memberlist: Suspect {node} has failed, no acks received'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: This node got no answer from that member in one round.
    proves-not: 'That the member is down: alone this is a hiccup of load or network.'
    source: hashicorp/memberlist v0.5.2 and v0.5.4, through weaviate/weaviate usecases/cluster/log_workaround.go
    examples:
      match:
        - '{"level":"info","msg":" memberlist: Suspect node3 has failed, no acks received","time":"2026-11-23T00:16:27Z"}'
      no-match:
        - '{"level":"warning","msg":" memberlist: Refuting a suspect message (from: node2)","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/too-many-files
    title: Gossip cannot accept connections for lack of file descriptors
    severity: error
    match: 'memberlist: Error accepting TCP connection: {}too many open files'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: The process has reached its limit of open files.
    proves-not: Which part uses them.
    also:
      - weaviate/gossip/listener-failed
      - weaviate/runtime/too-many-files
    source: weaviate/weaviate usecases/cluster/log_workaround.go (hashicorp/memberlist v0.5.2); recorded with a low nofile limit at 1.32.5
    examples:
      match:
        - '{"level":"error","msg":" memberlist: Error accepting TCP connection: accept tcp [::]:7946: accept4: too many open files","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"error","msg":" memberlist: Error accepting TCP connection: use of closed network connection","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/udp-blocked
    title: A member answers gossip over TCP but not over UDP
    severity: warning
    match: 'memberlist: Was able to connect to {node} over TCP but UDP probes failed, network may be misconfigured'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: At this moment UDP to the gossip port of that member got no answer while TCP did.
    proves-not: 'A filter, when it is rare: a busy member causes it too.'
    source: hashicorp/memberlist v0.5.2 and v0.5.4, through weaviate/weaviate usecases/cluster/log_workaround.go
    examples:
      match:
        - '{"level":"warning","msg":" memberlist: Was able to connect to node3 over TCP but UDP probes failed, network may be misconfigured","time":"2026-11-23T00:11:38Z"}'
      no-match:
        - '{"level":"info","msg":" memberlist: Suspect node3 has failed, no acks received","time":"2026-01-02T03:04:05Z"}'

  - id: weaviate/gossip/unexpected-node
    title: A gossip message for another node arrived
    severity: warning
    match: 'memberlist: Got ping for unexpected node ''{node}'' from={address}'
    unless:
      - '"@module"'
      - 'caller='
      - 'memberlist.lan:'
      - 'memberlist.wan:'
    proves: 'A peer believes that this address belongs to that other node: the address was used again, or a name is used twice.'
    proves-not: Which of the two.
    source: weaviate/weaviate usecases/cluster/log_workaround.go (hashicorp/memberlist v0.5.2 net.go)
    examples:
      match:
        - '{"action":"memberlist","level":"warning","msg":" memberlist: Got ping for unexpected node ''node2'' from=172.21.0.4:7946","time":"2026-01-02T03:04:05Z"}'
      no-match:
        - '{"level":"info","msg":" memberlist: Suspect node3 has failed, no acks received","time":"2026-01-02T03:04:05Z"}'
