title: A request needs a module that is not enabled
severity: warning
match:
  - 'no module with name {module:word} present'
  - 'module with name {module:word} doesn{}t exist'
  - 'vectorizer module not found with name: {module:word}'
  - 'no vectorizer found for class'
  - 'Is a generative module enabled'
  - 'the rerank module enabled'
  - 'Unknown argument {}nearText{} on field'
in: text
unless:
  - 'default vectorizer module'
proves: The node has not loaded the module that the collection or the query names.
source: weaviate/weaviate usecases/modules @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/schema: status code: 422, error: {"error":[{"message":"vectorizer: no module with name \"text2vec-ollama\" present"}]}'
    - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"no vectorizer found for class \"Note\""}]}'
    - 'ERROR query: Unknown argument "nearText" on field "Note" of type "GetObjectsObj".'
  no-match:
    - '{"action":"startup","error":"default vectorizer module: no module with name \"text2vec-cohere\" present","level":"fatal","msg":"invalid config"}'
