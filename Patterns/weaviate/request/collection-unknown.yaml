title: A request names a collection that does not exist
severity: warning
match:
  - 'could not find class {collection:word} in schema'
  - 'Cannot query field {collection:word} on type {}GetObjectsObj'
  - 'Cannot query field {collection:word} on type {}AggregateObjectsObj'
  - 'class {collection:word} not found in schema'
in: text
unless:
  - 'hashtree level'
  - 'hashbeat iteration failed'
  - 'init local shard'
proves: The schema of the node lacks the collection.
also:
  - weaviate/api/collection-missing
  - weaviate/client/query-failed
source: weaviate/weaviate adapters/handlers/grpc/v1 @v1.39.0
examples:
  match:
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message could not find class Note in schema.'
    - 'ERROR query: Cannot query field "Note" on type "GetObjectsObj".'
  no-match:
    - 'ERROR Cannot query field "note" on type "Query".'
