title: A repair of replicas is not finished
explanation: >-
  It stops the clients and protects the collections while it compares the replicas, and undoes both
  at its end.
class: data-damaged
applies-to: weaviate
evidence:
  - {finding: weaviate/fill-open, decisive: true, counts: 2}
requires: [weaviate/fill-open]
leads-to:
  - docker/service-stopped
  - weaviate/replicas-diverged
  - weaviate/replicas-catching-up
  - weaviate/async-replication-off
explains: [a-stopped-service, weaviate/replicas-lag, weaviate/replication/*]
remedy:
  title: Continue the repair, unless it is still running
  danger: Do not start the clients by hand. Their reads can bring deleted or outdated objects back.
  steps:
    - do: Resolve the conflicts, and repair the replicas
      command: '{cluster:fill} --read --yes'
      otherwise: []
    - do: Verify the replicas, and start the clients again
      command: '{cluster:verify}'
source: the journal of `logtriage cluster fill`
