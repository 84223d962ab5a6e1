title: The nodes have different cluster logins
explanation:
  - text: >-
      CLUSTER_BASIC_AUTH_USERNAME or CLUSTER_BASIC_AUTH_PASSWORD differs between nodes, so their
      data ports answer peers with 401. The nodes see each other and have a leader, and every node
      reports ready, but the node that differs receives no objects.
  - when: [compose/weaviate/basic-auth-differs]
    text: The values differ on {compose/weaviate/basic-auth-differs}.
class: wrong-credentials
applies-to: weaviate
evidence:
  - {finding: compose/weaviate/basic-auth-differs, counts: 2, expected: true}
  - {finding: weaviate/replication/peer-unauthorized, counts: 2, expected: true}
  - {finding: weaviate/api/nodes-failed, versions: '<1.38.9'}
  - {finding: weaviate/api/node-unavailable, versions: '>=1.38.9'}
  - weaviate/api/counts-differ
requires: [weaviate/replication/peer-unauthorized]
refuted-by:
  - finding: weaviate/api/replicas-alike
    because: all nodes respond to each other, and all replicas have the same data
risk-when:
  - finding: compose/weaviate/basic-auth-differs
    explanation: >-
      CLUSTER_BASIC_AUTH_* is not the same on all nodes; peers will refuse each other's requests.
leads-to: [weaviate/replicas-diverged, weaviate/node-down]
explains: [weaviate/replication/*, weaviate/api/*]
confused-with:
  - cause: weaviate/replicas-diverged
    title: replicas that missed writes
    because: they differ because the nodes reject each other; they cannot be repaired until that is fixed.
    when: [weaviate/api/counts-differ]
  - cause: authorization
    title: the API keys
    because: AUTHENTICATION_* is for clients and has nothing to do with this.
next-check:
  command: |-
    {compose} logs --since 1m {weaviate.services} | grep -c 'status code.* 401'
  why: any number above 0 means that the nodes still refuse each other
remedy:
  title: Use the same cluster password on all nodes
  danger:
    - text: 'Do not repair the replicas first: the repair seems to succeed, but copies nothing.'
  steps:
    - do: Give all nodes the credentials of {found.agreed}, in {compose-file}
      why: any value works if all nodes have it. The old file is kept in the same folder
      command: '{cluster:copy-credentials} --yes {found.agreed}'
      otherwise:
        - do: Give {compose/weaviate/basic-auth-differs} the CLUSTER_BASIC_AUTH values of the other nodes
    - do: Recreate the containers whose credentials changed; a restart would keep the old ones
      command: '{cluster:up}'
    - do: Read every object at consistency level ALL, which repairs its replicas
      why: this copies missing objects to the other replicas at once, on every version
      command: '{cluster:fill} --read --yes'
      otherwise: []
    - do: Verify that the nodes form one cluster with matching, readable replicas
      command: '{cluster:verify}'
      otherwise: []
source: recordings auth-mismatch, auth-between-nodes-differs; weaviate/weaviate adapters/handlers/rest/clusterapi @v1.32.5
