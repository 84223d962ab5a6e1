title: Async replication is off for the cluster
explanation: >-
  ASYNC_REPLICATION_DISABLED turns off repair for the whole cluster, regardless of the collection
  settings. Replicas that missed writes do not catch up.
class: setting-missing
applies-to: weaviate
evidence:
  - {finding: compose/weaviate/async-replication-disabled, expected: true}
  - {finding: weaviate/api/counts-differ, expected: true}
requires: [compose/weaviate/async-replication-disabled]
refuted-by:
  - finding: weaviate/api/several-leaders
    because: the replicas are in separate RAFT clusters
  - finding: weaviate/api/replicas-alike
    because: all replicas hold the same number of objects
risk-when:
  - finding: compose/weaviate/async-replication-disabled
    explanation: >-
      ASYNC_REPLICATION_DISABLED is set: a replica that misses writes is not repaired, regardless of
      the collection settings.
remedy:
  title: Repair the replicas, and remove ASYNC_REPLICATION_DISABLED
  danger:
    - text: docker compose restart does not apply the changed file.
    - when: [compose/volume-size-small]
      text: >-
        If the data of {compose/volume-size-small} is on a tmpfs, skip every step that restarts
        nodes: a restart empties it.
  apply-fixes-of:
    - compose/weaviate/async-replication-disabled
  steps:
    - do: Read every object at consistency level ALL, which repairs its replicas
      why: >-
        this copies missing and newer objects to the other replicas. If objects are missing, the
        command first stops the clients and checks for missed deletes. It saves any such objects,
        and asks what to do with them
      command: '{cluster:fill} --read --yes'
      otherwise: []
    - do: Remove ASYNC_REPLICATION_DISABLED
      set: {}
    - do: Restart the nodes one at a time
      command: '{cluster:restart} --yes'
    - do: Bring all replicas up to date
      why: >-
        before 1.38, a replica does not catch up by itself. This enables background sync (async
        replication) in each collection whose replicas differ, and leaves it on. If objects are
        missing, the clients are stopped during a check for missed deletes. If a vector index is
        incomplete afterwards, it is rebuilt, which stops the clients and restarts its node
      command: '{cluster:fill} --yes'
      otherwise: []
    - do: If nodes have not joined after a minute, they may have swapped IP addresses; restart them all on new ones
      why: nodes that start together can get each other's old address; they then exit after ten minutes
      command: '{cluster:readdress} --yes'
      otherwise: []
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      otherwise: []
source: weaviate/weaviate adapters/repos/db/index.go @v1.32.5; recordings async-disabled-cluster-wide
