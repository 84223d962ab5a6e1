title: An update of a collection has other properties
explanation: >-
  An update replaces the whole definition, so a request with only the changed field would remove
  the properties. Of a property, only the description can change.
class: setting-invalid
applies-to: weaviate
evidence:
  - {finding: weaviate/request/update-partial, decisive: true}
requires: [weaviate/request/update-partial]
explains: [weaviate/api/request-failed, weaviate/client/*, weaviate/raft/apply-failed]
remedy:
  title: Correct the client's request
  steps:
    - do: >-
        Get the whole definition of the collection, change it, and send all of it back. Add a
        property with a request of its own
source: see the source of its signature
