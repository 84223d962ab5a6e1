title: A client uses GraphQL, which is disabled
severity: warning
match:
  - 'graphql api is disabled'
in: text
proves: The query was refused.
source: weaviate/weaviate adapters/handlers/rest/handlers_graphql.go @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/graphql: status code: 422, error: {"error":[{"message":"graphql api is disabled"}]}'
  no-match:
    - 'INFO graphql api is ready'
