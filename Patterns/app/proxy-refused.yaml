title: A proxy did not forward a request
severity: warning
match:
  - 'HTTP proxy returned response code'
  - 'proxyconnect tcp: '
  - 'failed to do connect handshake'
  - 'Tunnel connection failed: '
  - 'Unable to connect to proxy'
  - 'ERR_ACCESS_DENIED'
  - 'ERR_DNS_FAIL'
in: text
proves: The request went to a proxy and not to its destination.
source: grpc/grpc http_connect_handshaker.cc; golang/go net/http/transport.go
examples:
  match:
    - 'ERROR rpc error: code = Unavailable desc = HTTP proxy returned response code 403'
  no-match:
    - 'INFO proxy started'
