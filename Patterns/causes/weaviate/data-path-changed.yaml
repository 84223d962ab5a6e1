title: The data path leads away from the stored data
explanation: >-
  The node started empty, but {weaviate/data-elsewhere:folder} still has the files of a node. Its
  earlier data is probably there.
class: setting-invalid
applies-to: weaviate
evidence:
  - {finding: weaviate/data-elsewhere, decisive: true, counts: 2}
  - {finding: weaviate/api/holds-nothing, expected: true}
  - {finding: compose/weaviate/data-path-not-on-volume, counts: 0}
  - {finding: weaviate/request/no-schema, counts: 0}
requires:
  - [weaviate/data-elsewhere]
  - [weaviate/api/holds-nothing]
leads-to: [weaviate/collection-missing, weaviate/objects-lost]
remedy:
  title: Set the data path back to the stored data
  apply-fixes-of:
    - weaviate/data-elsewhere
  steps:
    - do: Set PERSISTENCE_DATA_PATH back to the folder with the data
      set: {}
    - do: Start the nodes with that setting
      why: the command refuses if a node has stored something since
      command: '{cluster:guarded-up}'
    - do: Verify that the data is back
      command: '{cluster:verify}'
      otherwise: []
source: live servers, 1.32.5 and 1.39.0
