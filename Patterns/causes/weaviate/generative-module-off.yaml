title: No generative or reranker module is enabled
explanation: >-
  A query can ask for generate or rerank only if such a module is loaded for its collection.
class: module-missing
applies-to: weaviate
evidence:
  - {finding: weaviate/request/generative-module-off, decisive: true}
requires: [weaviate/request/generative-module-off]
explains: [weaviate/api/request-failed, weaviate/client/*]
remedy:
  title: Enable the module
  steps:
    - do: >-
        Add a generative or reranker module to ENABLE_MODULES, such as generative-ollama, and recreate
        Weaviate. With several, name one in the moduleConfig of the collection
source: see the source of its signature
