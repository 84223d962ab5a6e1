title: A module's provider does not know the path or the model
severity: warning
match:
  - 'connection to{} failed with status: 404'
  - 'connection to{} API failed with status 404'
in: text
proves: A server responds at the endpoint, but not for this path, deployment or model.
also:
  - weaviate/module/provider-refused
source: weaviate/weaviate usecases/modulecomponents/clients @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: connection to: OpenAI API failed with status: 404"}]}'
  no-match:
    - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: connection to: OpenAI API failed with status: 500"}]}'
