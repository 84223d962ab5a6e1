title: A query asks for more results than QUERY_MAXIMUM_RESULTS
severity: warning
match:
  - 'query maximum results exceeded: the total limit calculated from the provided offset ''{offset:int}'' and limit ''{limit:int}'''
  - 'query maximum results exceeded'
  - 'limit must not exceed QUERY_MAXIMUM_RESULTS'
in: text
proves: Offset plus limit is above the maximum, and the query was refused.
also:
  - weaviate/client/query-failed
source: weaviate/weaviate adapters/repos/db/search.go @v1.39.0
examples:
  match:
    - 'ERROR query: explorer: list class: search: invalid pagination params: query maximum results exceeded'
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message query maximum results exceeded: the total limit calculated from the provided offset ''30000'' and limit ''100'' exceeds the configured value.'
  no-match:
    - 'INFO query returned 10000 results'
