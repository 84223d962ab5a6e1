# Requests that the general reader cannot read alone.
formats:
  # The general reader looks at lines that have a method in capitals, and at those that a format matches.
  - match: ['status=', 'status":', status_code, statusCode, 'outcome=', 'outcome":', 'result=', 'result":', grpc.method]
    examples:
      - line: 'path=/carts/7 status=503 took=4ms'
        gives: {route: /carts/*, outcome: failed, duration: 0.004}
      - line: '{"job":"send_mail","status":"failed","duration_ms":30}'
        gives: {job: send_mail, outcome: failed, duration: 0.03}
      - line: 'level=INFO msg="finished call" grpc.method=Get grpc.code=Unavailable grpc.time_ms=2'
        gives: {job: Get, outcome: failed, duration: 0.002}
      - line: 'child ended status=255'
        gives: {outcome: none}

  # Rails
  - match:
      - '[{id:uuid}] Started {method:word} "{path}" for '
      - 'Started {method:word} "{path}" for '
      - '[{id:uuid}] Completed {status:int} {} in {duration:duration} ('
      - 'Completed {status:int} {} in {duration:duration} (Views: '
      - 'Completed {status:int} {} in {duration:duration} (ActiveRecord: '
      - 'Completed {status:int} {} in {duration:duration} (Allocations: '
      - 'Completed {status:int} {} in {duration:duration} (GC: '
    examples:
      - line:
          - 'Started GET "/carts/7" for 10.0.0.1 at 2026-01-01 10:00:00 +0000'
          - 'Completed 500 Internal Server Error in 12ms (Allocations: 125)'
        gives: {route: GET /carts/*, status: 500, duration: 0.012}
      - line: 'Completed 500 imports in 12ms (2 skipped)'
        gives: {outcome: none}

  # Phoenix
  - match: ['[info] Sent {status:int} in {duration:duration}', '[info] Chunked {status:int} in {duration:duration}']
    examples:
      - line: ['10:00:00.000 request_id=F1a [info] GET /carts', '10:00:00.004 request_id=F1a [info] Sent 200 in 4ms']
        gives: {route: GET /carts, status: 200, level: info}

  # curl
  - match: 'URL returned error: {status:int}'
    examples:
      - line: 'curl: (22) The requested URL returned error: 502'
        gives: {status: 502}

  # OTLP as JSON, where a key is the value of another key
  - match: '"http.response.status_code","value":{{"intValue":"{status:int}"'
    examples:
      - line: '{"a":[{"key":"http.response.status_code","value":{"intValue":"503"}}]}'
        gives: {status: 503}
  - match: '"url.path","value":{{"stringValue":"{path}"'
    examples:
      - line: '{"a":[{"key":"url.path","value":{"stringValue":"/a"}},{"key":"http.response.status_code","value":{"intValue":"200"}}]}'
        gives: {path: /a}

  # Envoy and Istio
  - match:
      - '^[{:word}Z] "{}" {:int} {:word} {:int} {:int} {duration:int} '
      - '^[{:word}Z] "{}" {:int} {:word} {:word} {:word} {:quoted} {:int} {:int} {duration:int} '
    unit: ms
    examples:
      - line: '[2026-01-01T10:00:00.000Z] "GET /carts HTTP/1.1" 503 UF 0 91 40 - "-" "curl"'
        gives: {status: 503, duration: 0.04}

  # Caddy
  - match: '"logger":"http.log.'
    unit: s
    examples:
      - line: '{"logger":"http.log.access","request":{"method":"GET","uri":"/"},"duration":0.25,"status":200}'
        gives: {duration: 0.25}

  # Traefik and Echo
  - match: ['"DownstreamStatus":', ',"bytes_in":"']
    unit: ns
    examples:
      - line: '{"DownstreamStatus":502,"Duration":2000000,"RequestMethod":"GET","RequestPath":"/"}'
        gives: {status: 502, duration: 0.002}

  # pino, Serilog, Lograge and authentik
  - match: ['"responseTime":', '"Elapsed":', ' controller={} action=', '"authentik.asgi"']
    unit: ms
    examples:
      - line:
          - '{"reqId":"req-1","req":{"method":"GET","url":"/carts"},"msg":"incoming request"}'
          - '{"reqId":"req-1","res":{"statusCode":200},"responseTime":8,"msg":"request completed"}'
        gives: {route: GET /carts, duration: 0.008}
