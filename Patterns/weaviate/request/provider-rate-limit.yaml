title: A module's provider limits the requests
severity: warning
match:
  - 'connection to{} failed with status: 429'
  - 'connection to{} API failed with status 429'
in: text
proves: The rate limit or the quota of the account is reached.
also:
  - weaviate/module/provider-refused
source: weaviate/weaviate usecases/modulecomponents/clients @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: connection to: OpenAI API failed with status: 429 error: You exceeded your current quota"}]}'
  no-match:
    - 'ERROR POST /v1/objects: status code: 500, error: {"error":[{"message":"update vector: connection to: OpenAI API failed with status: 500"}]}'
