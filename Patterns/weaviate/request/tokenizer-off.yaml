title: A property uses a tokenizer that is not enabled
severity: warning
match:
  - 'tokenizer is not enabled; set {}ENABLE_TOKENIZER_{tokenizer:word} to'
in: text
proves: The collection was not created.
source: weaviate/weaviate usecases/schema @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/schema: status code: 422, error: {"error":[{"message":"the GSE tokenizer is not enabled; set ''ENABLE_TOKENIZER_GSE'' to ''true'' to enable"}]}'
  no-match:
    - 'INFO ENABLE_TOKENIZER_GSE=true'
