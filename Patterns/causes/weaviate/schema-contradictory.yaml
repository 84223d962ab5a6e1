title: Settings of a collection exclude each other
explanation: >-
  The collection was not created or changed.
class: setting-invalid
applies-to: weaviate
evidence:
  - {finding: weaviate/request/schema-contradictory, decisive: true}
requires: [weaviate/request/schema-contradictory]
explains: [weaviate/api/request-failed, weaviate/client/*]
remedy:
  title: Correct the request of the client
  steps:
    - do: >-
        Take one of the settings that the error names out of the collection's definition in the client
source: see the source of its signature
