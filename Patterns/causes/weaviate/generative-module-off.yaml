title: The collection has no module for this query
explanation: >-
  A query can ask for generate or rerank only if its collection has such a module. That is the one
  in its moduleConfig, or else the only one of that kind that is enabled.
class: module-missing
applies-to: weaviate
evidence:
  - {finding: weaviate/request/generative-module-off, decisive: true}
  - {finding: weaviate/api/module-not-named, counts: 2}
requires: [weaviate/request/generative-module-off]
explains: [weaviate/api/request-failed, weaviate/client/*]
remedy:
  title: Give the collection a module of that kind
  steps:
    - do: >-
        Get /v1/schema/{weaviate/api/module-not-named:collection}, add one of these modules to its
        moduleConfig, and send all of it back with PUT
      when: [weaviate/api/module-not-named]
    - do: >-
        If ENABLE_MODULES has no module of that kind, add one and recreate Weaviate. If several are
        enabled, name one in the moduleConfig of the collection
      unless: [weaviate/api/module-not-named]
source: see the source of its signature
