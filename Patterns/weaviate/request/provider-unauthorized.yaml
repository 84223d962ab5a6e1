title: A module's provider refuses the API key
severity: warning
match:
  - 'connection to{} failed with status: 401'
  - 'connection to{} failed with status: 403'
  - 'connection to{} API failed with status 401'
  - 'connection to{} API failed with status 403'
in: text
proves: The provider got a key and did not accept it.
also:
  - weaviate/client/query-failed
  - weaviate/module/provider-refused
source: weaviate/weaviate usecases/modulecomponents/clients @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: connection to: OpenAI API failed with status: 401 error: Incorrect API key provided"}]}'
    - 'weaviate.exceptions.WeaviateQueryError: Query call with protocol GRPC search failed with message connection to Cohere API failed with status 401: invalid api token.'
  no-match:
    - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: connection to: OpenAI API failed with status: 500"}]}'
