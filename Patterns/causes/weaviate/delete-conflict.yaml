title: Replicas disagree about deleted objects
explanation: >-
  A read above ONE fails for an object that one replica holds and another has deleted. A repair of
  missed deletes can log this too.
applies-to: weaviate
last-resort: true
evidence:
  - {finding: weaviate/replication/delete-conflict, decisive: true}
requires: [weaviate/replication/delete-conflict]
explains: [weaviate/replication/repair-failed, weaviate/api/request-failed]
remedy:
  title: Decide about the missed deletes
  steps:
    - do: Resolve the missed deletes, and repair the replicas
      command: '{cluster:fill} --read --yes'
source: live servers, 1.32.5 and 1.39.0
