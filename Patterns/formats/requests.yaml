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

  # Rails (action_controller/log_subscriber.rb). The id may be a proxy's, and any library may add its time in the brackets.
  - match:
      - '[{id:uuid}] Started {method:word} "{path}" for '
      - '[{id:hex}] Started {method:word} "{path}" for '
      - 'Started {method:word} "{path}" for '
      - '[{id:uuid}] Completed {status:int} {} in {duration:duration} ('
      - '[{id:hex}] Completed {status:int} {} in {duration:duration} ({:word}: {:float}'
      - 'Completed {status:int} {} in {duration:duration} (Views: '
      - 'Completed {status:int} {} in {duration:duration} (ActiveRecord: '
      - 'Completed {status:int} {} in {duration:duration} ({}Allocations: '
      - 'Completed {status:int} {} in {duration:duration} ({}GC: '
      - '^Completed {status:int} Internal Server Error in {duration:duration}$'
    examples:
      - line:
          - 'Started GET "/carts/7" for 10.0.0.1 at 2026-01-01 10:00:00 +0000'
          - 'Completed 500 Internal Server Error in 12ms (Allocations: 125)'
        gives: {route: GET /carts/*, status: 500, duration: 0.012}
      - line:
          - '[0f3a] Started GET "/carts" for ::1 at 2026-01-01 10:00:00 +0000'
          - '[9c1d] Started GET "/prices" for ::1 at 2026-01-01 10:00:00 +0000'
          - '[0f3a] Completed 302 Found in 3ms (GC: 0.0ms)'
        gives: {route: GET /carts, status: 302}
      - line: 'Completed 302 Found in 3ms (MongoDB: 1.0ms | Allocations: 12)'
        gives: {status: 302}
      - line: 'Completed 500 imports in 12ms (2 skipped)'
        gives: {outcome: none}
  - match: 'Completed in {duration:duration} ({}) | {status:int} {} [{path:word}]$'
    examples:
      - line: 'Completed in 12ms (View: 9, DB: 1) | 200 OK [http://shop.example/carts/7]'
        gives: {status: 200, duration: 0.012}

  # Phoenix (lib/phoenix/logger.ex)
  - match:
      - '[info] Sent {status:int} in {duration:duration}'
      - '[info] Chunked {status:int} in {duration:duration}'
      - '[info] GET {path:word}$'
      - '[info] HEAD {path:word}$'
      - '[info] POST {path:word}$'
      - '[info] PUT {path:word}$'
      - '[info] PATCH {path:word}$'
      - '[info] DELETE {path:word}$'
    examples:
      - line: ['10:00:00.000 request_id=F1a [info] GET /carts', '10:00:00.004 request_id=F1a [info] Sent 200 in 4ms']
        gives: {route: GET /carts, status: 200, level: info}
      - line: ['[info] POST /carts', '[info] Sent 500 in 400µs']
        gives: {route: POST /carts, status: 500, duration: 0.0004}

  # ASP.NET Core, whose earlier versions name the path only at the start (HostingRequestFinishedLog.cs).
  # The start ends with the size of the body, so an empty placeholder clears its status.
  - match:
      - 'Request starting{status} HTTP/{:float} {method:word} {path:word}'
      - 'Request finished in {duration:duration} {status:int} '
      - 'Request finished in {duration:duration} {status:int}$'
    examples:
      - line: ['Request starting HTTP/1.1 GET http://shop.example/carts', 'Request finished in 12.5ms 500 text/plain']
        gives: {method: GET, status: 500, duration: 0.0125}
      - line: 'Request starting HTTP/1.1 POST http://shop.example/carts - - 503'
        gives: {outcome: none}
      - line: 'Request finished in 12ms with 500 rows'
        gives: {outcome: none}

  # Vaultwarden, which writes only the status where no route fits (src/util.rs)
  - match: ['[request][INFO] {method:word} {path:word}', '[response][INFO] {status:int} ']
    examples:
      - line: ['[2026-01-01 10:00:00.000][request][INFO] GET /a', '[2026-01-01 10:00:00.001][response][INFO] 404 Not Found']
        gives: {route: GET /a, status: 404}

  # Nginx Proxy Manager (conf.d/include/log-proxy.conf); the statuses of the upstream servers stand before its own.
  - match: ' {status:int} - {method:word} {:word} {:word} "{path}" [Client {client:ip}]'
    examples:
      - line: '[01/Jan/2026:10:00:00 +0000] - 502, 522 522 - GET https shop.example "/a" [Client 2001:db8::7] [Length 0]'
        gives: {route: GET /a, status: 522, client: '2001:db8::7'}

  # curl
  - match: 'URL returned error: {status:int}'
    examples:
      - line: 'curl: (22) The requested URL returned error: 502'
        gives: {status: 502}

  # The requests that httpx, urllib3, Git and Next.js (server/dev/log-requests.ts) send
  - match:
      - 'HTTP Request: {method:word} {path:word} "HTTP/{:float} {status:int} '
      - 'HTTP Request: {method:word} {path:word} \"HTTP/{:float} {status:int} '
      - 'urllib3.connectionpool'
      - "unable to access '{path}': The requested URL returned error: "
      - '│ {:word} {:word} {:int} in {:int}ms (cache '
      - '│ {:word} {:word} {:int} in {:int}ms (HMR cache)'
    category: outgoing
    examples:
      - line: 'INFO:httpx:HTTP Request: GET https://rates.example/eur "HTTP/1.1 502 Bad Gateway"'
        gives: {category: outgoing, status: 502, role: error}
      - line: '{"event": "HTTP Request: GET https://rates.example/eur \"HTTP/2 502 Bad Gateway\"", "logger": "httpx"}'
        gives: {category: outgoing, status: 502}
      - line: "fatal: unable to access 'https://git.example/a.git/': The requested URL returned error: 503"
        gives: {category: outgoing, status: 503}
      - line: ' │ GET https://rates.example/eur 500 in 20ms (cache skip)'
        gives: {category: outgoing, status: 500}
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

  # OTLP as JSON, where a key is the value of another key. An integer may have quotes, and libraries
  # may still use the names from before the stable semantic conventions.
  - match:
      - '"http.response.status_code","value":{{"intValue":"{status:int}"'
      - '"http.response.status_code","value":{{"intValue":{status:int}}}'
      - '"http.status_code","value":{{"intValue":"{status:int}"'
      - '"http.status_code","value":{{"intValue":{status:int}}}'
    examples:
      - line: '{"a":[{"key":"http.response.status_code","value":{"intValue":"503"}}]}'
        gives: {status: 503}
      - line: '{"a":[{"key":"http.response.status_code","value":{"intValue":503}}]}'
        gives: {status: 503}
      - line: '{"a":[{"key":"rpc.grpc.status_code","value":{"intValue":"14"}}]}'
        gives: {outcome: none}
  - match: ['"url.path","value":{{"stringValue":"{path}"', '"http.target","value":{{"stringValue":"{path}"']
    examples:
      - line: '{"a":[{"key":"url.path","value":{"stringValue":"/a"}},{"key":"http.response.status_code","value":{"intValue":"200"}}]}'
        gives: {path: /a}
      - line: '{"a":[{"key":"http.target","value":{"stringValue":"/a?b=1"}},{"key":"http.status_code","value":{"intValue":"200"}}]}'
        gives: {route: /a, status: 200}

  # Google Cloud Logging, where a latency may be whole seconds and nanoseconds (nodejs-logging, src/utils/http-request.ts).
  # From one second on, only the whole seconds are read.
  - match: ['"latency":{{"seconds":0,"nanos":{duration:int}}}', '"latency":{{"nanos":{duration:int}}}']
    unit: ns
    examples:
      - line: '{"httpRequest":{"requestMethod":"GET","requestUrl":"/a","status":200,"latency":{"seconds":0,"nanos":250000000}}}'
        gives: {route: GET /a, duration: 0.25}
      - line: '{"httpRequest":{"requestMethod":"GET","requestUrl":"/a","status":200,"latency":{"nanos":250000000}}}'
        gives: {duration: 0.25}
      - line: '{"httpRequest":{"requestMethod":"GET","requestUrl":"/a","status":200,"latency":{"seconds":9,"nanos":1000}}}'
        gives: {duration: 9}

  # Elastic Common Schema, with objects in place of dotted keys
  - match: ['"event":{{"', '"event": {{"']
    fields: {duration: event.duration}
    unit: ns
    examples:
      - line: '{"http":{"request":{"method":"GET"},"response":{"status_code":503}},"url":{"path":"/a"},"event":{"duration":250000000}}'
        gives: {route: GET /a, status: 503, duration: 0.25}
      - line: '{"method":"GET","path":"/a","status":200,"event":{"kind":"access"},"duration":250}'
        gives: {status: 200, duration: none}

  # `php -S` where it names no method. Before PHP 7.4 it never does, and only the status is read.
  - match: [':{:port} [{status:int}]: (null) {path:word}', ':{:port} [{status:int}]: /']
    examples:
      - line: '[Thu Jan  1 10:00:00 2026] 10.0.0.1:5000 [404]: (null) /a - No such file or directory'
        gives: {route: /a, status: 404}
      - line: '[Thu Jan  1 10:00:00 2026] 10.0.0.1:5000 [200]: /a'
        gives: {status: 200}
      - line: 'Jan  1 10:00:00 web cron[500]: /usr/bin/backup started'
        gives: {outcome: none}
  # It appends the message of a fatal error, in which a duration is not that of the request.
  - match: ':{:port} [500]: {:word} {:word} -{duration} '
    examples:
      - line: '[Thu Jan  1 10:00:00 2026] 10.0.0.1:5000 [500]: GET /a - Uncaught Exception: try again in 2h in /app/index.php:3'
        gives: {route: GET /a, status: 500, duration: none}

  # At the level debug, Spring MVC logs the body of an error page. As requests, these lines would all be failures.
  - match: 'Writing [{status}{{timestamp='
    examples:
      - line: 'DEBUG 1 --- [exec-1] HttpEntityMethodProcessor : Writing [{timestamp=Thu Jan 01 10:00:00 UTC 2026, status=500, error=Internal Server Error, path=/a}]'
        gives: {outcome: none}

  # The text format of GitLab Workhorse (labkit/log), known by its date. Before 2020 it had seconds with a fraction.
  # A third digit of the year keeps the literal out of other access logs on the 20th of a month.
  - match:
      - ' {client:ip} - - [202{:int}/{:int}/{:int}:{:word} {:int}] "{}" {:int} {:int} {:quoted} {:quoted} {duration:int}$'
      - ' {client:ip} - - [203{:int}/{:int}/{:int}:{:word} {:int}] "{}" {:int} {:int} {:quoted} {:quoted} {duration:int}$'
    unit: ms
    examples:
      - line: 'git.example 10.0.0.1 - - [2026/01/01:10:00:00 +0000] "GET /a HTTP/1.1" 502 583 "" "curl" 250'
        gives: {route: GET /a, status: 502, duration: 0.25, client: 10.0.0.1}
      - line: 'git.example 10.0.0.1 - - [2019/01/01:10:00:00 +0000] "GET /a HTTP/1.1" 200 583 "" "curl" 0.250'
        gives: {duration: 0.25}
      - line: 'shop.example 10.0.0.1 - - [20/Jan/2026:10:00:00 +0000] "GET /a HTTP/1.1" 200 583 "-" "curl" 250'
        gives: {status: 200, duration: none}

  # Reactor Netty, the server of Spring WebFlux; only earlier versions write the unit.
  - match: 'http.server.AccessLog{} HTTP/{:float}" {:int} {:word} {duration:int}$'
    unit: ms
    examples:
      - line: 'INFO 1 --- [nio-2] reactor.netty.http.server.AccessLog : ::1 - - [01/Jan/2026:10:00:00 +0000] "GET /a HTTP/1.1" 200 9 250'
        gives: {route: GET /a, status: 200, duration: 0.25}
      - line: 'INFO 1 --- [nio-2] reactor.netty.http.server.AccessLog : ::1 - - [01/Jan/2026:10:00:00 +0000] "GET /a HTTP/1.1" 200 9 8080 250 ms'
        gives: {duration: 0.25}

  # Django's runserver under Daphne (daphne/management/commands/runserver.py)
  - match:
      - 'HTTP GET /{} {:int} [{duration:float}, {:word}]$'
      - 'HTTP HEAD /{} {:int} [{duration:float}, {:word}]$'
      - 'HTTP POST /{} {:int} [{duration:float}, {:word}]$'
      - 'HTTP PUT /{} {:int} [{duration:float}, {:word}]$'
      - 'HTTP PATCH /{} {:int} [{duration:float}, {:word}]$'
      - 'HTTP DELETE /{} {:int} [{duration:float}, {:word}]$'
    unit: s
    examples:
      - line: 'HTTP POST /carts 500 [1.25, 10.0.0.1:5000]'
        gives: {route: POST /carts, status: 500, duration: 1.25}

  # Envoy and Istio, whose versions have up to three more fields before the sizes
  - match:
      - '^[{:word}Z] "{}" {:int} {:word} {:int} {:int} {duration:int} '
      - '^[{:word}Z] "{}" {:int} {:word} {:word} {:word} {:quoted} {:int} {:int} {duration:int} '
      - '^[{:word}Z] "{}" {:int} {:word} "{}" {:int} {:int} {duration:int} '
      - ' upstream_reset_{}}} {:word} {:quoted} {:int} {:int} {duration:int} '
      - '"response_flags":'
    unit: ms
    examples:
      - line: '[2026-01-01T10:00:00.000Z] "GET /carts HTTP/1.1" 503 UF 0 91 40 - "-" "curl"'
        gives: {status: 503, duration: 0.04}
      - line: '[2026-01-01T10:00:00.000Z] "GET /carts HTTP/1.1" 200 - "-" "-" 0 91 40 39 "-" "curl"'
        gives: {status: 200, duration: 0.04}
      - line: '[2026-01-01T10:00:00.000Z] "GET /carts HTTP/1.1" 503 UF upstream_reset_before_response_started{connection failure} - "-" 0 91 40 - "-"'
        gives: {status: 503, duration: 0.04}

  # Granian (its README). The last number gets a unit only with a fraction, since a whole one may be a size.
  - match: '^[{:word} {:word} {:int}] {:word} - "{}" {:int} {duration:float}$'
    examples:
      - line: '[2026-01-01 10:00:00 +0000] 10.0.0.1 - "GET /a HTTP/1.1" 200 612'
        gives: {status: 200, duration: none}
  - match: '^[{:word} {:word} {:int}] {:word} - "{}" {:int} {:int}.{:int}$'
    unit: ms
    examples:
      - line: '[2026-01-01 10:00:00 +0000] 10.0.0.1 - "GET /a HTTP/1.1" 200 12.500'
        gives: {status: 200, duration: 0.0125}

  # HAProxy with `option httplog clf` (src/log.c)
  - match: ' "" "" {:int} {:int} "{}" {:int} {:int} {:int} {:int} {duration:int} '
    unit: ms
    examples:
      - line: '10.0.0.1 - - [01/Jan/2026:10:00:00 +0000] "GET /a HTTP/1.1" 200 9 "" "" 5 0 "web" "api" "a" 10 0 30 69 109 ---- 1 1 1 1 0 0 0'
        gives: {status: 200, duration: 0.109}

  # Caddy
  - match: ['"logger":"http.log.', 'http.log.access{}"duration": {duration:float},']
    unit: s
    examples:
      - line: '{"logger":"http.log.access","request":{"method":"GET","uri":"/"},"duration":0.25,"status":200}'
        gives: {duration: 0.25}

  # Caddy derives the level of an access line from its status, and logs its own errors as `http.log.error`.
  - match: ['"logger":"http.log.access{}"handled request"', 'http.log.access{}handled request{}"status": ']
    level: info
    examples:
      - line: '{"level":"error","logger":"http.log.access","msg":"handled request","request":{"method":"GET","uri":"/a"},"status":404}'
        gives: {level: info, isError: false}
      - line: '{"level":"error","logger":"http.log.error","msg":"no upstreams available","request":{"method":"GET","uri":"/a"},"status":503}'
        gives: {level: error}

  # Envoy, HAProxy and Caddy, when the client left before any response. Traefik writes 0 for a WebSocket,
  # and Caddy, with the message NOP, for a request that no route handles (modules/caddyhttp/server.go).
  - match:
      - '^[{:word}Z] "{}" 0 '
      - '"response_flags":"{}"response_code":0'
      - '"response_code":0,{}"response_flags":"'
      - '"response_flags":"DC"'
      - '/-1/{:int} {status:int} {:int} {:word} {:word} C'
      - '"logger":"http.log.access{}"handled request"{}"status":0'
      - 'http.log.access{}handled request{}"status": 0'
    outcome: abandoned
    examples:
      - line: '[2026-01-01T10:00:00.000Z] "GET /a HTTP/1.1" 0 DC 0 0 9000 - "-" "curl"'
        gives: {status: 0, outcome: abandoned, duration: 9}
      - line: '10.0.0.1:5 [01/Jan/2026:10:00:00.000] web api/a 0/0/1/-1/9000 -1 503 - - CH-- 1/1/0/0/0 0/0 "GET /a HTTP/1.1"'
        gives: {status: 0, outcome: abandoned, duration: 9}
      - line: '{"logger":"http.log.access","msg":"handled request","request":{"method":"GET","uri":"/a"},"duration":9,"status":0}'
        gives: {outcome: abandoned}
      - line: '{"logger":"http.log.access","msg":"NOP","request":{"method":"GET","uri":"/a"},"duration":0,"status":0}'
        gives: {outcome: none}
      - line: 'level=info method=GET path=/a status=0'
        gives: {outcome: none, isUnread: true}

  # morgan (index.js), pino-http (logger.js) and Synapse (synapse/http/site.py), when the client left before the response
  - match:
      - ' - - ms - -$'
      - ' - - - - ms$'
      - ' HTTP/1.1" - -$'
      - ' HTTP/1.1" - - {:quoted} {:quoted}$'
      - '"statusCode":null{}"request aborted"'
      - 'Processed request: {}B {:int}! "'
    outcome: abandoned
    examples:
      - line: 'GET /a - - ms - -'
        gives: {route: GET /a, outcome: abandoned}
      - line: '::1 - - [01/Jan/2026:10:00:00 +0000] "GET /a HTTP/1.1" - - "-" "curl"'
        gives: {route: GET /a, outcome: abandoned}
      - line: '{"req":{"method":"GET","url":"/a"},"res":{"statusCode":null},"responseTime":9000,"msg":"request aborted"}'
        gives: {outcome: abandoned, duration: 9}
      - line: '{None} Processed request: 9.000sec/-8.000sec (0.002sec, 0.000sec) (0.001sec/0.003sec/2) 0B 200! "GET /a HTTP/1.1" "curl"'
        gives: {outcome: abandoned, duration: 9}
      - line: '10.0.0.1 - - [01/Jan/2026:10:00:00 +0000] "GET /a HTTP/1.1" - - "-" "-" 7 "-" "-" 0ms'
        gives: {outcome: none}

  # HAProxy, for a request that it cannot parse
  - match: '/{:int} {status:int} {} "<BADREQ>"'
    examples:
      - line: '10.0.0.1:5 [01/Jan/2026:10:00:00.000] web web/<NOSRV> -1/-1/-1/-1/0 400 0 - - PR-- 1/1/0/0/0 0/0 "<BADREQ>"'
        gives: {status: 400}

  # Traefik (pkg/middlewares/accesslog), and Echo with slog (middleware/request_logger.go)
  - match: ['"DownstreamStatus":', '"latency":{:int},"host":"{}","bytes_in":']
    unit: ns
    examples:
      - line: '{"DownstreamStatus":502,"Duration":2000000,"RequestMethod":"GET","RequestPath":"/"}'
        gives: {status: 502, duration: 0.002}
      - line: '{"msg":"REQUEST","method":"GET","uri":"/","status":200,"latency":2000000,"host":"a","bytes_in":""}'
        gives: {status: 200, duration: 0.002}

  # pino, Serilog, Lograge, and authentik with its outposts (internal/utils/web/middleware.go)
  - match:
      - '"responseTime":{:int}'
      - '"responseTime": {:int}'
      - '"responseTime":"{:int}"'
      - '"Elapsed":'
      - ' controller={} action='
      - '"controller":"{}","action":"'
      - '"authentik.asgi"'
      - '"logger":"authentik.{}"runtime":"'
    unit: ms
    examples:
      - line:
          - '{"reqId":"req-1","req":{"method":"GET","url":"/carts"},"msg":"incoming request"}'
          - '{"reqId":"req-1","res":{"statusCode":200},"responseTime":8,"msg":"request completed"}'
        gives: {route: GET /carts, duration: 0.008}
      - line: '{"event":"/auth/nginx","logger":"authentik.outpost.proxyv2.application","method":"GET","runtime":"4.500","status":401}'
        gives: {route: GET /auth/nginx, status: 401, duration: 0.0045}
