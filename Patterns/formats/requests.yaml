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
  - match: 'Completed in {duration:duration} ({}) | {status:int} {} [{path:word}]$'
    examples:
      - line: 'Completed in 12ms (View: 9, DB: 1) | 200 OK [http://shop.example/carts/7]'
        gives: {status: 200, duration: 0.012}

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

  # The requests that httpx and urllib3 send
  - match:
      - 'HTTP Request: {method:word} {path:word} "HTTP/{:float} {status:int} '
      - 'urllib3.connectionpool'
    category: outgoing
    examples:
      - line: 'INFO:httpx:HTTP Request: GET https://rates.example/eur "HTTP/1.1 502 Bad Gateway"'
        gives: {category: outgoing, status: 502, role: error}
      - line: 'Request finished HTTP/1.1 GET http://shop.example/carts - 200 - text/plain 3ms'
        gives: {category: none, status: 200}

  # nginx's `rt=$request_time`
  - match: [' rt={:int}.{:int}', ' rt="{:int}.{:int}', '"rt":{:int}.{:int}', '"rt":"{:int}.{:int}']
    unit: s
    examples:
      - line: '10.0.0.1 - - [01/Jan/2026:10:00:00 +0000] "GET / HTTP/1.1" 200 9 rt=1.250 urt="1.249"'
        gives: {duration: 1.25}
      - line: 'GET / 200 rt=12'
        gives: {duration: none}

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
      - '"response_flags":'
    unit: ms
    examples:
      - line: '[2026-01-01T10:00:00.000Z] "GET /carts HTTP/1.1" 503 UF 0 91 40 - "-" "curl"'
        gives: {status: 503, duration: 0.04}

  # Caddy
  - match: ['"logger":"http.log.', 'http.log.access{}"duration": {duration:float},']
    unit: s
    examples:
      - line: '{"logger":"http.log.access","request":{"method":"GET","uri":"/"},"duration":0.25,"status":200}'
        gives: {duration: 0.25}

  # Envoy, HAProxy and Caddy, when the client left before any response. Traefik writes 0 for a WebSocket.
  - match:
      - '^[{:word}Z] "{}" 0 '
      - '"response_flags":"{}"response_code":0'
      - '"response_code":0,{}"response_flags":"'
      - '"response_flags":"DC"'
      - '/-1/{:int} {status:int} {:int} {:word} {:word} C'
      - '"logger":"http.log.access{}"status":0'
      - 'http.log.access{}"status": 0'
    outcome: abandoned
    examples:
      - line: '[2026-01-01T10:00:00.000Z] "GET /a HTTP/1.1" 0 DC 0 0 9000 - "-" "curl"'
        gives: {status: 0, outcome: abandoned, duration: 9}
      - line: '10.0.0.1:5 [01/Jan/2026:10:00:00.000] web api/a 0/0/1/-1/9000 -1 503 - - CH-- 1/1/0/0/0 0/0 "GET /a HTTP/1.1"'
        gives: {status: 0, outcome: abandoned, duration: 9}
      - line: '{"logger":"http.log.access","request":{"method":"GET","uri":"/a"},"duration":9,"status":0}'
        gives: {outcome: abandoned}
      - line: 'level=info method=GET path=/a status=0'
        gives: {outcome: none, isUnread: true}

  # HAProxy, for a request that it cannot parse
  - match: '/{:int} {status:int} {} "<BADREQ>"'
    examples:
      - line: '10.0.0.1:5 [01/Jan/2026:10:00:00.000] web web/<NOSRV> -1/-1/-1/-1/0 400 0 - - PR-- 1/1/0/0/0 0/0 "<BADREQ>"'
        gives: {status: 400}

  # Traefik
  - match: '"DownstreamStatus":'
    unit: ns
    examples:
      - line: '{"DownstreamStatus":502,"Duration":2000000,"RequestMethod":"GET","RequestPath":"/"}'
        gives: {status: 502, duration: 0.002}

  # pino, Serilog, Lograge and authentik
  - match:
      - '"responseTime":{:int}'
      - '"responseTime": {:int}'
      - '"responseTime":"{:int}"'
      - '"Elapsed":'
      - ' controller={} action='
      - '"controller":"{}","action":"'
      - '"authentik.asgi"'
    unit: ms
    examples:
      - line:
          - '{"reqId":"req-1","req":{"method":"GET","url":"/carts"},"msg":"incoming request"}'
          - '{"reqId":"req-1","res":{"statusCode":200},"responseTime":8,"msg":"request completed"}'
        gives: {route: GET /carts, duration: 0.008}
