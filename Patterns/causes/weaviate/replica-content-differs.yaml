title: Replicas hold different content for the same objects
explanation:
  - text: '{weaviate/api/content-differs:sample}.'
  - text: >-
      Results depend on which replica answers. A node that was away can keep a property that the
      others have removed, or get only a part of an object from a search. The times of these objects
      agree, so the server never repairs them.
class: data-damaged
applies-to: weaviate
evidence:
  - {finding: weaviate/api/content-differs, decisive: true, expected: true}
requires: [weaviate/api/content-differs]
explains: [weaviate/gossip/*, weaviate/raft/*]
remedy:
  title: Choose the nodes to trust, and repair the others from them
  danger: Do not empty or remove a replica. It may have the only right copy of an object.
  steps:
    - do: Compare all objects, and repair the replicas
      why: >-
        nothing in the replicas shows which one is right. The command saves every version of the
        objects that differ, and asks which nodes to trust
      command: '{cluster:fill} --read --yes'
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      otherwise: []
source: live servers, 1.27.27, 1.32.5 and 1.41.3
