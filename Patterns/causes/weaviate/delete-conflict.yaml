title: Replicas disagree about deleted objects
explanation:
  - unless: [weaviate/api/replicas-alike]
    text: >-
      A read above ONE fails for an object that one replica holds and another has deleted, or that
      they have deleted at different times. A repair of missed deletes can log this too.
  - when: [weaviate/api/replicas-alike]
    text: >-
      The replicas hold the same objects, but reads of a deleted id fail while their deletion times
      differ. No data is lost, and no read or further delete changes those times.
applies-to: weaviate
last-resort: true
evidence:
  - {finding: weaviate/replication/delete-conflict, decisive: true}
  - {finding: weaviate/replication/delete-conflict-in-collection, counts: 0}
requires: [weaviate/replication/delete-conflict]
explains: [weaviate/replication/repair-failed, weaviate/api/request-failed]
remedy:
  title: Resolve the conflicting deletes
  danger: >-
    TimeBasedResolution can undo a batch delete that a node misses, so set it only while the replicas
    hold the same objects.
  steps:
    - do: Resolve the missed deletes, and repair the replicas
      unless: [weaviate/api/replicas-alike]
      command: '{cluster:fill} --read --yes'
    - do: If reads of deleted ids still fail, set the collection's deletionStrategy to TimeBasedResolution
      unless: [weaviate/api/replicas-alike]
      optional: true
    - do: Check that the replicas hold the same objects
      when: [weaviate/api/replicas-alike]
      command: '{cluster:verify}'
      otherwise: []
    - do: If they do, set the collection's deletionStrategy to TimeBasedResolution
      why: reads of deleted ids then return 404
      when: [weaviate/api/replicas-alike]
source: live servers, 1.27.27, 1.32.5, 1.36.21 and 1.39.0
