# The findings of the checks of a Weaviate cluster's responses and logs. A check words a missing title or `proves` itself.

- id: weaviate/api/addresses-swapped
  severity: warning
  title: The node has the address that RAFT stores for another node
  proves: The leader cannot register the nodes again, and schema changes fail on some.

- id: weaviate/api/all-replicated
  severity: info
  title: Every collection has a replication factor above 1

- id: weaviate/api/alone-in-gossip
  severity: error
  title: The node sees no other cluster member
  proves: It joined no other node, or lost them all.

- id: weaviate/api/bootstrap-waiting
  severity: error
  title: The cluster waits for more nodes before it elects a leader

- id: weaviate/api/bootstrap-without-candidates
  severity: error
  title: >-
    RAFT has not started: no node has announced itself

- id: weaviate/api/collection-in-several
  severity: neutral
  title: Separate clusters have collections of the same name
  proves: Their nodes still see each other, and store objects for each other.

- id: weaviate/api/collection-unknown-here
  severity: error
  title: This node does not know a collection that others hold

- id: weaviate/api/compression-mixed
  severity: error

- id: weaviate/api/compression-shared
  severity: info

- id: weaviate/api/configuration-of-other-names
  severity: error
  title: The RAFT state on disk belongs to nodes with other names

- id: weaviate/api/content-differs
  severity: error
  title: Replicas hold different content under the same ids
  proves: The objects have the same times on all replicas, so no read and no async replication repairs them.

- id: weaviate/api/count-failed
  severity: warning
  title: Objects of a collection cannot be counted through this node

- id: weaviate/api/count-wrong
  severity: error
  title: A filter misses stored objects of one replica

- id: weaviate/api/counts-differ
  severity: error
  title: Replicas of a collection hold different objects
  proves: Writes were missed by some replicas and nothing has repaired them yet.

- id: weaviate/api/counts-differ-by-node
  severity: error
  title: The nodes report different object counts for the same collection
  proves: The nodes do not all reach the shards of the others.

- id: weaviate/api/counts-equal
  severity: info
  title: All replicas hold the same number of objects

- id: weaviate/api/counts-in-flux
  severity: info
  title: The counts differ slightly, as they do during writes

- id: weaviate/api/even-voters
  severity: warning

- id: weaviate/api/fewer-names-than-nodes
  severity: error
  proves: Two nodes have the same name, so the member list keeps only one of them.

- id: weaviate/api/fewer-replicas-than-factor
  severity: error
  proves: >-
    The replicas were assigned but never made: the other nodes do not know the collection, or failed to open the shard.

- id: weaviate/api/files-without-objects
  severity: info
  title: There are collections, and no files with objects
  proves: As of some minutes ago, no object was on disk.

- id: weaviate/api/gossip-differs
  severity: error
  title: The nodes list different cluster members
  proves: >-
    Requests through one node miss the replicas of nodes that it does not see, so counts differ by the node that is
    asked.

- id: weaviate/api/holds-nothing
  severity: info
  title: The cluster holds no object
  proves: A new cluster is empty, and so is one that has lost its data.

- id: weaviate/api/indexes-complete
  severity: info

- id: weaviate/api/leader-lost
  severity: error
  title: The node has a RAFT configuration but no leader
  proves: Most of its voting nodes are unreachable, or no node has their names any more.

- id: weaviate/api/module-failed
  title: A module does not answer its status request

- id: weaviate/api/no-leader
  severity: error
  title: The node knows no RAFT leader
  proves: Schema changes fail on it, and writes too, because they ask the leader.

- id: weaviate/api/node-lags
  severity: error
  title: The node has not applied all of the leader's RAFT log
  proves: Its collections differ until it has caught up; that is not a merge of histories.

- id: weaviate/api/node-left
  severity: error
  proves: RAFT still counts it as a voter, but no node sees it, and this stack has no service for it.

- id: weaviate/api/node-missing
  severity: error
  title: No other node lists this node as a live member
  proves: It is down, cannot be reached, or never joined. A node that is down disappears from this list.

- id: weaviate/api/node-unavailable
  severity: error
  title: The node is a cluster member, but its data port does not answer
  proves: Reads and writes that need its replicas fail.

- id: weaviate/api/node-unhealthy
  severity: warning
  title: The node reports itself as unhealthy
  proves: Its membership checks (gossip) are losing packets or peers.

- id: weaviate/api/nodes-failed
  severity: error
  title: The node cannot reach the others on their data ports
  proves: One member's data port does not answer; before 1.38.9 that fails the whole list.

- id: weaviate/api/non-voter
  severity: warning
  title: The node is a member without a vote
  proves: It receives the schema, but does not count towards the majority that elects a leader.

- id: weaviate/api/not-ready
  severity: error
  proves: It has no RAFT leader, has not loaded its data, or gossip reports it unhealthy.

- id: weaviate/api/filter-incomplete
  severity: error
  title: A filter finds fewer objects than the node stores

- id: weaviate/api/objects-equal
  severity: info
  title: All replicas list the same objects, although their counts differ

- id: weaviate/api/objects-lost
  severity: error
  proves: The index of ids lists objects that the object store does not have.

- id: weaviate/api/objects-unlisted
  severity: info
  proves: The objects were deleted or are lost; the count includes dead entries in both cases.

- id: weaviate/api/one-leader
  severity: info
  title: All nodes that answer follow one leader
  proves: >-
    They are one RAFT cluster now. It does not prove that their schemas are equal: histories that were merged differ
    silently.

- id: weaviate/api/one-voter
  severity: warning
  title: Only one of the members has a vote

- id: weaviate/api/only-voter
  severity: error
  title: The node leads a RAFT cluster of which it is the only member
  proves: Its schema changes reach no other node.

- id: weaviate/api/ready
  severity: info
  title: The node says that it is ready
  proves: >-
    It has a RAFT leader (of whichever cluster it is in) and has loaded its data. It does not prove that all nodes are
    one cluster.

- id: weaviate/api/repair-settings-off
  severity: neutral
  title: A collection whose replicas differ lacks a setting that would undo missed deletes

- id: weaviate/api/replica-empty
  severity: error
  title: A replica is empty while others hold objects

- id: weaviate/api/replica-unreadable
  severity: error
  proves: The index of ids lists objects that the object store does not have.

- id: weaviate/api/replicas-alike
  severity: info
  title: Every collection can be counted, and all replicas hold the same number of objects
  proves: No shard is closed, and no replica lacks objects now.

- id: weaviate/api/replicas-unavailable
  severity: warning
  title: A replica of a shard does not answer
  proves: The other replicas serve the shard, and this one misses its writes.

- id: weaviate/api/schema-differs
  severity: error
  title: The nodes hold different collections
  proves: A collection is known only where it was created.

- id: weaviate/api/schema-differs-under-one-leader
  severity: error
  title: The nodes follow one leader and still hold different collections
  proves: >-
    RAFT histories of separate clusters were merged: entries are missing on some nodes, and RAFT will not bring them
    back.

- id: weaviate/api/schema-empty-while-led
  severity: error
  title: No node holds any collection, and nodes with a leader are not ready
  proves: >-
    A fresh cluster is empty and ready; here the log that all follow has no collections, and nodes cannot load what they
    have.

- id: weaviate/api/schema-equal
  severity: info
  title: All nodes hold the same collections

- id: weaviate/api/schema-equal-all-ready
  severity: info
  title: All nodes are ready and hold the same collections

- id: weaviate/api/schema-without-leader
  severity: error
  title: >-
    The schema cannot be read: there is no leader
  proves: This node knows no RAFT leader; the HTTP status 403 is not about permissions.

- id: weaviate/api/several-leaders
  severity: error
  proves: >-
    Each group has a leader and a schema of its own: a collection exists only in the group where it was created.

- id: weaviate/api/shard-owner-lacks-collection
  severity: error
  title: A shard's owner does not know the collection

- id: weaviate/api/shard-owner-unknown
  severity: error
  title: A shard belongs to a node that is not a live member

- id: weaviate/api/shards-never-stored
  severity: warning
  title: Some shards exist on no node
  proves: Writes to them were acknowledged and not stored.

- id: weaviate/api/shards-not-loaded
  severity: neutral
  title: Shards are not loaded
  proves: >-
    Lazy loading does this by design, and a damaged shard looks the same; only the node's log tells
    them apart.

- id: weaviate/api/shards-read-only
  severity: error
  title: >-
    Shards are read-only: writes to them are refused

- id: weaviate/api/shards-unavailable
  severity: error
  title: No replica of a shard answers
  proves: Searches of the collection fail, and so do writes to that shard.

- id: weaviate/api/shards-writable
  severity: info
  title: All checked shards accept writes

- id: weaviate/api/statistics-failed
  severity: error
  title: The node cannot reach the others on their data ports
  proves: One member's data port does not answer; before 1.38.9 that fails the whole list.

- id: weaviate/api/unauthorized
  severity: info
  title: The API refused the request (401 or 403)
  proves: logtriage had no valid key; this says nothing about the cluster.

- id: weaviate/api/unreachable
  severity: error
  title: The node's API cannot be reached
  proves: Nothing listens on its REST port, or it does not answer.

- id: weaviate/api/versions-differ
  severity: warning
  title: The nodes run different versions
  proves: This is normal only during a rolling upgrade.

- id: weaviate/api/voters-without-service
  severity: error
  title: Some voting nodes of the stored cluster have no service here

- id: weaviate/api/whole
  severity: info
  title: All nodes are ready, see each other and are one cluster
  proves: The logged errors about lost peers, elections or joins are over.

- id: weaviate/api/tenants-empty
  severity: error
  proves: The restore brought no files for these tenants, and they hold no object.

- id: weaviate/api/tenants-not-backed-up
  severity: info
  title: Some tenants are inactive, on a release whose backups leave those out
  proves: A backup that is made now has none of their objects.

- id: weaviate/logs/all-serving
  severity: neutral
  title: Every node opened its REST port

- id: weaviate/logs/alone-since-restart
  severity: error
  title: The node has found no peer since its restart
  proves: It runs, and has no leader and no schema, while the others have both.

- id: weaviate/logs/alone-though-replicated
  severity: error
  title: A node is the only voting member of its RAFT cluster, and other nodes share its collections
  proves: >-
    It holds a collection with a factor above 1, or is asked for one that it does not know: there are other nodes, and
    their schemas stay separate.

- id: weaviate/logs/configured-alone-on-several
  severity: warning
  title: Several nodes know only themselves as RAFT members (RAFT_JOIN unset or short)

- id: weaviate/logs/configured-differently
  severity: warning
  title: RAFT_JOIN is not the same on all nodes

- id: weaviate/logs/join-failed-repeatedly
  severity: error
  proves: >-
    This is not a startup race: what it joins does not answer on that port.

- id: weaviate/logs/leader-lost-for-good
  severity: error
  title: The leader was lost, and no new one was elected
  proves: There was a RAFT cluster, and too few of its voting nodes are left to elect a leader.

- id: weaviate/logs/name-twice
  severity: error
  proves: Gossip and RAFT keep only one node per name.

- id: weaviate/logs/never-bootstrapped
  severity: error
  title: >-
    RAFT never started: too few voting nodes have joined
  proves: The nodes ask and announce themselves again and again, and no leader was elected.

- id: weaviate/logs/no-voter-anywhere
  severity: error
  title: No node is allowed to vote for a leader
  proves: None of the names in RAFT_JOIN is the name of one of these nodes.

- id: weaviate/logs/peers-at-loopback
  severity: error
  title: Nodes are told to reach their peers at 127.0.0.1
  proves: A peer advertises a loopback address, which leads every container to itself.

- id: weaviate/logs/peers-run-unreachable
  severity: error
  title: All nodes run, but their connections to each other time out
  proves: Each node has learned the addresses of its peers, and nothing answers there.

- id: weaviate/logs/raft-ports-differ
  severity: error
  proves: A node dials its peers with its own port numbers and does not reach them.

- id: weaviate/logs/separate-states-on-disk
  severity: warning
  title: Several nodes hold the RAFT state of a cluster of one on disk
  proves: They were separate clusters before this start.

- id: weaviate/logs/several-bootstrapped-alone
  severity: warning
  proves: >-
    Each made a cluster of its own at its first start, and this version asks only the members of RAFT_JOIN to join
    another.

- id: weaviate/logs/several-leaders
  severity: error
  proves: One RAFT cluster has one leader per term; these are separate clusters.

- id: weaviate/logs/stalled-in-join
  severity: error
  title: The node went silent while it was joining the cluster
  proves: >-
    It printed its gossip settings and nothing more, while others continued: it neither joined nor opened its REST port.

- id: weaviate/logs/state-of-other-name
  severity: error
  title: The RAFT state on disk belongs to nodes with other names
  proves: This node is none of the members on its disk, so it may not vote.

- id: weaviate/logs/tenants-not-restored
  severity: info
  proves: A restore that has the files of a tenant loads them, and creates no shard.

- id: weaviate/rejoin/addresses-in-cycle
  severity: error
  proves: The leader can register none of them, and this does not resolve by itself.

- id: weaviate/rejoin/one-without-end
  severity: warning
  title: A node has a leader and still asks to join its cluster
  proves: >-
    The leader cannot register them: an address that it stores is another node's now. They exit after
    RAFT_BOOTSTRAP_TIMEOUT, although they answer until then.

- id: weaviate/rejoin/several-without-end
  severity: error
  proves: >-
    The leader cannot register them: an address that it stores is another node's now. They exit after
    RAFT_BOOTSTRAP_TIMEOUT, although they answer until then.
