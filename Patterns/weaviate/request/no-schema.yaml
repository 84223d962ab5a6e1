title: A query was sent to a node without collections
severity: warning
match:
  - 'no graphql provider present, this is most likely because no schema is present'
in: text
proves: The node has no collection at all.
source: weaviate/weaviate adapters/handlers/rest/handlers_graphql.go @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/graphql: status code: 422, error: {"error":[{"message":"no graphql provider present, this is most likely because no schema is present. Import a schema first!"}]}'
  no-match:
    - 'ERROR POST /v1/graphql: status code: 422, error: {"error":[{"message":"graphql api is disabled"}]}'
