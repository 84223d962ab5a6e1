title: A gRPC message is larger than allowed
severity: error
match: 'received message larger than max ({got:int} vs. {limit:int})'
services: [weaviate]
proves: The message was refused.
proves-not: 'A fault of the server: its limit, or that of the client, can be raised.'
also:
  - app/grpc-message-too-large
  - weaviate/api/request-failed
source: weaviate/weaviate google.golang.org/grpc, GRPC_MAX_MESSAGE_SIZE
examples:
  match:
    - '{"action":"requests_total","api":"rest","class_name":"Docs","error":"rpc error: code = ResourceExhausted desc = grpc: received message larger than max (209715200 vs. 104858000)","level":"error","msg":"unexpected error","query_type":"objects","time":"2026-01-02T03:04:05Z"}'
  no-match:
    - '{"action":"restapi_management","level":"info","msg":"Serving weaviate at http://[::]:8080","time":"2026-01-02T03:04:05Z"}'
