title: This release can delete objects at a restart
explanation: >-
  On a single node, 1.25.12 to 1.25.19 and 1.26.2 to 1.26.5 replay the schema history at startup. A
  collection that was deleted and recreated with the same name loses its objects. This is fixed in
  1.25.20 and 1.26.6.
class: program-bug
applies-to: weaviate
evidence:
  - {finding: compose/weaviate/release-wipes-data, expected: true}
  - {finding: weaviate/raft/single-node-recovery, expected: true}
requires:
  - [compose/weaviate/release-wipes-data]
  - [weaviate/raft/single-node-recovery]
risk-when:
  - finding: compose/weaviate/release-wipes-data
    explanation: >-
      This release can delete data at a restart: a collection that was deleted and recreated with
      the same name loses its objects. Switch to {compose/weaviate/release-wipes-data:fixed}, which
      fixes this, before the next start.
remedy:
  title: Upgrade to the patch release with the fix
  apply-fixes-of:
    - compose/weaviate/release-wipes-data
  steps:
    - do: Set the newer image
      set: {}
    - do: Start the node with it
      command: |-
        {compose} up -d
source: "weaviate/weaviate #5971"
