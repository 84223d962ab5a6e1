title: The host of a module's endpoint does not resolve
severity: warning
match:
  - 'send POST request: Post {}dial tcp: lookup {host:host} '
  - 'send POST request: Post {}dial tcp: lookup {host:host}: '
in: text
proves: The node, not the client, could not resolve the host that the module calls.
also:
  - app/unresolved
  - weaviate/module/vectorize-failed
source: weaviate/weaviate usecases/modulecomponents/clients @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: send POST request: Post \"http://ollama:11434/api/embed\": dial tcp: lookup ollama on 127.0.0.11:53: no such host"}]}'
    - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: send POST request: Post \"http://ollama:11434/api/embed\": dial tcp: lookup ollama: i/o timeout"}]}'
  no-match:
    - 'ERROR Post "http://weaviate:8080/v1/objects": dial tcp: lookup weaviate: no such host'
