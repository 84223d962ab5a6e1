title: No replica of a shard answers
explanation:
  - text: >-
      Shards do not move by themselves, so the collection cannot be searched until a node that holds
      this shard is back.
  - when: [weaviate/api/shards-unavailable]
    text: 'Affected: {weaviate/api/shards-unavailable:collection}.'
class: cluster-membership
applies-to: weaviate
last-resort: true
evidence:
  - {finding: weaviate/replication/only-replica-unreachable, decisive: true}
  - {finding: weaviate/api/shards-unavailable, decisive: true}
  - {finding: weaviate/replication/owner-unknown, counts: 0}
requires: [weaviate/replication/only-replica-unreachable, weaviate/api/shards-unavailable]
explains: [weaviate/replication/*, weaviate/raft/*, weaviate/api/request-failed, weaviate/client/*]
remedy:
  title: Bring back the node that holds the shard
  danger: Do not remove or prune its volume. A shard without another replica exists only there.
  steps:
    - do: >-
        Start the node that holds the shard. If its service was removed, put it back with its old
        volume and CLUSTER_HOSTNAME. If it runs, look in its log for why the shard does not load
source: a live cluster, 1.41.3
