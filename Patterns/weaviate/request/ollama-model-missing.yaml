title: Ollama does not have the model that a collection uses
severity: warning
match:
  - 'Ollama API failed with error: model {}not found'
in: text
proves: Ollama runs, and the model was not pulled.
also:
  - weaviate/module/ollama-failed
source: weaviate/weaviate modules/text2vec-ollama/clients @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"connection to Ollama API failed with error: model \"nomic-embed-text\" not found, try pulling it first"}]}'
  no-match:
    - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"connection to Ollama API failed with status: 500"}]}'
