title: A gRPC message is larger than the limit
severity: warning
match:
  - 'message larger than max ({got:int} vs. {limit:int})'
in: text
proves: The message was not delivered.
source: grpc/grpc-go rpc_util.go
examples:
  match:
    - 'ERROR rpc error: code = ResourceExhausted desc = grpc: received message larger than max (5242880 vs. 4194304)'
  no-match:
    - 'ERROR rpc error: code = Unavailable'
