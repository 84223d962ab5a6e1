title: Nothing listens at a module's endpoint
severity: warning
match:
  - 'send POST request: Post {}dial tcp {address:word} connect: connection refused'
in: text
proves: The node, not the client, could not connect to the service that the module calls.
also:
  - app/refused
  - weaviate/module/vectorize-failed
source: weaviate/weaviate usecases/modulecomponents/clients @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: send POST request: Post \"http://localhost:11434/api/embed\": dial tcp [::1]:11434: connect: connection refused"}]}'
  no-match:
    - 'ERROR Post "http://weaviate:8080/v1/objects": dial tcp 172.20.0.2:8080: connect: connection refused'
