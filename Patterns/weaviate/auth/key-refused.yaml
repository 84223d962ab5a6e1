title: A caller gave a wrong key
severity: warning
match:
  - 'eaviate{}unauthorized: invalid api key'
  - 'eaviate{}invalid api key, please provide a valid api key'
  - '/v1/{}unauthorized: invalid api key'
  - 'extract auth: unauthorized: invalid api key'
  - 'code{}401{}unauthorized: invalid api key'
in: text
proves: The request's key is not one that the server allows. The client or the server logs this line.
proves-not: Which side has the wrong one.
also:
  - weaviate/client/status-unexpected
  - weaviate/replication/peer-unauthorized
source: weaviate/weaviate usecases/auth/authentication/apikey/client.go
examples:
  match:
    - 'weaviate.exceptions.UnexpectedStatusCodeError: Meta endpoint! Unexpected status code: 401, with response body: {''code'': 401, ''message'': ''unauthorized: invalid api key''}.'
    - 'ERROR GET /v1/meta: status code: 401, error: {"code":401,"message":"unauthorized: invalid api key"}'
  no-match:
    - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"anonymous access not enabled. Please authenticate through one of the available methods: [API-keys]","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
