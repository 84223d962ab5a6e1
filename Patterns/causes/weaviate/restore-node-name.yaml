title: The backup was made under another node name
explanation: >-
  A backup belongs to the CLUSTER_HOSTNAME of each node that made it, and no running node is called
  {weaviate/backup/node-unknown:node}. Nothing was restored.
class: setting-invalid
applies-to: weaviate
evidence:
  - {finding: weaviate/backup/node-unknown, decisive: true}
  - {finding: weaviate/backup/participant-lost, counts: 0}
  - {finding: weaviate/backup/restore-failed, counts: 0}
requires: [weaviate/backup/node-unknown]
refuted-by:
  - finding: weaviate/api/node-missing
    because: a node of this cluster is down, and the backup may name that one
explains: [weaviate/backup/*, weaviate/api/request-failed, weaviate/client/*]
remedy:
  title: Restore under the node names of the backup
  danger:
    - text: Do not rename a node that holds data; it would no longer find its shards.
    - versions: "<1.39.0"
      text: Do not use node_mapping; 1.32.5 reports success with it, and leaves the data unreadable.
  steps:
    - do: >-
        Start a node with CLUSTER_HOSTNAME {weaviate/backup/node-unknown:node} on a new, empty
        volume, and restore there
      versions: "<1.39.0"
    - do: >-
        Add node_mapping to the request, from {weaviate/backup/node-unknown:node} to the present
        CLUSTER_HOSTNAME (tried on 1.39.0)
      versions: ">=1.39.0"
source: live servers, 1.32.5 and 1.39.0
