# A key for Azure does not serve a collection that calls OpenAI.
- run: logtriage ./azure-key
  output:
    has: [weaviate/provider-not-azure, resourceName]
- run: logtriage ./no-key
  output:
    has: weaviate/provider-key-missing
    lacks: Azure
# With two rerankers, the collection has to name one.
- run: logtriage ./two-rerankers
  output:
    has: [/v1/schema/Note, moduleConfig]
    lacks: If ENABLE_MODULES
- run: logtriage ./no-reranker
  output:
    has: If ENABLE_MODULES
