title: A module's request to its provider timed out
severity: warning
match:
  - 'send POST request: Post {}Client.Timeout exceeded'
in: text
proves: The provider did not respond within MODULES_CLIENT_TIMEOUT.
also:
  - app/slow-peer
  - weaviate/module/vectorize-failed
source: weaviate/weaviate usecases/config/environment.go @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: send POST request: Post \"http://localhost:11434/api/embed\": context deadline exceeded (Client.Timeout exceeded while awaiting headers)"}]}'
  no-match:
    - 'ERROR Post "http://weaviate:8080/v1/objects": context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
