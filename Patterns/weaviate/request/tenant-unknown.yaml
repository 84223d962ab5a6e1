title: A request names a tenant that does not exist
severity: warning
match:
  - 'eaviate{}tenant not found'
  - '/v1/{}tenant not found'
  - 'explorer: {}tenant not found'
  - 'protocol GRPC{}tenant not found'
  - 'with response body{}tenant not found'
in: text
proves: The collection has no tenant of this name.
source: weaviate/weaviate entities/errors @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/objects: status code: 422, error: {"error":[{"message":"tenant not found: \"acme\""}]}'
  no-match:
    - 'ERROR login: tenant not found: "acme"'
