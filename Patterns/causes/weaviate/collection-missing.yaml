title: The requested collection does not exist
explanation: >-
  The collection was never created here, has another name, or was lost with its volume. Names are
  case-sensitive after the first letter.
class: database-not-prepared
applies-to: weaviate
evidence:
  - {finding: weaviate/request/collection-unknown, decisive: true}
  - {finding: weaviate/request/no-schema, decisive: true}
  - {finding: weaviate/api/collection-names, counts: 0}
requires:
  - weaviate/request/collection-unknown
  - weaviate/request/no-schema
refuted-by:
  - finding: weaviate/api/several-leaders
    because: the nodes are separate clusters, each with its own collections
  - finding: weaviate/api/schema-differs
    because: other nodes have the collection
  - finding: weaviate/api/no-leader
    because: without a leader the schema cannot be read
  - finding: weaviate/logs/alone-since-restart
    because: a node without a leader has not loaded the schema
  - finding: weaviate/logs/leader-lost-for-good
    because: without a leader the schema cannot be read
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Create the collection, or correct its name
  steps:
    - do: >-
        If the collection existed before, check that Weaviate has its old volume and
        PERSISTENCE_DATA_PATH before you import anything
    - do: Otherwise run the application's setup or import, or correct the name in the client
source: see the sources of its signatures and checks
