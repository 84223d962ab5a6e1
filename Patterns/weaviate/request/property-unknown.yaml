title: A request names a property that the collection does not have
severity: warning
match:
  - 'no such prop with name {property:word} found in class {collection:word}'
in: text
proves: The request was refused.
also:
  - weaviate/client/query-failed
source: weaviate/weaviate entities/schema @v1.39.0
examples:
  match:
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message no such prop with name ''title'' found in class ''Note'' in the schema.'
  no-match:
    - 'ERROR no such property: title'
