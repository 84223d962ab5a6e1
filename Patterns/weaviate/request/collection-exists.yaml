title: A client creates a collection that exists
severity: warning
match:
  - 'eaviate{}class name {collection:word} already exists'
  - '/v1/{}class name {collection:word} already exists'
  - 'explorer: {}class name {collection:word} already exists'
  - 'protocol GRPC{}class name {collection:word} already exists'
  - 'with response body{}class name {collection:word} already exists'
  - 'class already exists: found similar class'
in: text
unless:
  - 'restore class'
proves: The existing collection is unchanged.
source: weaviate/weaviate cluster/schema/manager.go @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/schema: status code: 422, error: {"error":[{"message":"class name Note already exists"}]}'
  no-match:
    - 'ERROR class name Note already exists'
