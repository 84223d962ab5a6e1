title: A filter or search needs an index that the collection lacks
severity: warning
match:
  - 'by property {property:word} requires inverted index'
  - 'by property {property:word} count requires inverted index'
  - 'must be indexed to be filterable'
in: text
proves: The query was refused.
also:
  - weaviate/client/query-failed
source: weaviate/weaviate adapters/repos/db/inverted @v1.39.0
examples:
  match:
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message Filtering by property ''tag'' requires inverted index. Is `indexFilterable` option of property ''tag'' enabled?.'
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message Nullstate must be indexed to be filterable! Add `indexNullState: true` to the invertedIndexConfig.'
  no-match:
    - 'INFO inverted index built'
