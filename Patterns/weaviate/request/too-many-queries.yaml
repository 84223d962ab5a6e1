title: More queries run at once than MAXIMUM_CONCURRENT_GET_REQUESTS
severity: warning
match:
  - 'eaviate{}429 Too many requests'
  - '/v1/graphql{}429 Too many requests'
  - 'protocol GRPC{}429 Too many requests'
in: text
unless:
  - 'failed with status: 429'
proves: The node refused the query without running it.
also:
  - weaviate/client/query-failed
source: weaviate/weaviate entities/errors @v1.39.0
examples:
  match:
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message 429 Too many requests.'
  no-match:
    - 'ERROR GET https://example.org/feed: 429 Too many requests'
