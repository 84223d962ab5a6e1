product: haproxy
images: [haproxy, haproxytech/haproxy-alpine, haproxytech/haproxy-ubuntu, tecnativa/docker-socket-proxy]
image-names: [haproxy]
repository: https://github.com/haproxy/haproxy
data:
  - {path: /usr/local/etc/haproxy, read: true, note: 'uid 99 (haproxy), configuration only'}
rules:
  - role: ready
    match:
      - 'Loading success.'
      - 'New worker ({}) forked'
      - 'New worker #1 ({}) forked'
  - match: 'Could not open configuration file {file} : No such file or directory'
    class: file-missing
    object: /usr/local/etc/haproxy/haproxy.cfg
    meaning: The image has no configuration of its own.
    fix: Mount yours at /usr/local/etc/haproxy/haproxy.cfg, or its folder.
    source: haproxy/haproxy src/cfgparse.c @50872daa
  - match: "parsing [{file}:{line}] : unknown keyword '{word}' in '{section}' section"
    class: setting-invalid
    meaning: A keyword is not valid in that section or in this version.
    fix: Correct the line; haproxy -c -f tests a file.
    source: haproxy/haproxy src/acme.c @50872daa
  - match: 'Missing LF on last line, file might have been truncated at position'
    class: setting-invalid
    meaning: The file does not end with a new line.
    fix: End the last line of haproxy.cfg with a line break.
    source: haproxy/haproxy src/cfgparse.c @50872daa
    examples:
      match:
        - |
          haproxy-1  | [ALERT] Missing LF on last line, file might have been truncated at position 31.
          haproxy-1 exited with code 1
  - match: 'cannot bind socket (Address already in use) for [{address}]'
    class: port-taken
    object: '{address}'
    meaning: The port is in use in this network namespace.
    fix: Stop the other server or change bind.
    source: haproxy/haproxy src/sock_inet.c @50872daa
  - match: 'cannot bind socket (Permission denied) for [{address}]'
    class: path-not-permitted
    object: '{address}'
    meaning: From 2.4 on the image runs as the user haproxy, who may not open ports below 1024 on old engines.
    fix: 'Add sysctls: net.ipv4.ip_unprivileged_port_start=0, or listen on 8080.'
    source: haproxy/haproxy src/sock_inet.c @50872daa
  - match: "unable to load SSL certificate from file '{file}':"
    class: tls
    object: '{file}'
    meaning: The file lacks the certificate or the key, or cannot be read.
    fix: Put certificate, chain and key into one file for crt.
    source: haproxy/haproxy src/cfgparse-ssl.c @50872daa
  - match: 'Cannot raise FD limit to {}, limit is'
    class: kernel-setting
    object: ulimit-n
    meaning: The requested number of connections needs more files than the container may open.
    fix: 'Set ulimits: nofile or a lower maxconn.'
    source: haproxy/haproxy src/limits.c @50872daa
  - match: 'Server {backend}/{server} is DOWN, reason: Layer4 connection problem, info: "Connection refused"'
    class: connection-refused
    any-program: true
    object: '{server}'
    meaning: The check finds nothing listening at that address; visitors see 503.
    fix: Look at that service, and use its container port.
    source: haproxy/haproxy src/check.c @50872daa
  - match: ') : Current worker ({}) exited with code 143 (Terminated)'
    role: noise
    any-program: true
    meaning: HAProxy was asked to stop, and has ended its worker.
  - match: "missing timeouts for {} '{}'."
    role: noise
    meaning: A warning on the configuration.
  - match: ": 'option httplog' not usable with"
    role: noise
    meaning: A warning; another log format is used.

  - id: haproxy/cannot-bind
    title: 'HAProxy cannot bind a port'
    severity: error
    match:
      - 'cannot bind socket ({why})'
    source: 'haproxy/haproxy src/check.c and cfgparse.c, and recordings of 2.6'
    examples:
      match:
        - '[ALERT]    (1) : Binding [/usr/local/etc/haproxy/haproxy.cfg:7] for frontend web: cannot bind socket (Permission denied) for [0.0.0.0:80]'
      no-match:
        - '[NOTICE]   (1) : New worker (8) forked'

  - id: haproxy/check-refused
    title: 'The health check of HAProxy cannot connect'
    severity: warning
    match:
      - 'Server {server:path} is DOWN, reason: Layer4 connection problem'
      - 'Health check for server {server:path} failed, reason: Layer4 connection problem'
    about: ['Server {backend}/', 'for server {backend}/']
    source: 'haproxy/haproxy src/check.c and cfgparse.c, and recordings of 2.6'
    examples:
      match:
        - '[WARNING]  (8) : Server app/app1 is DOWN, reason: Layer4 connection problem, info: "Connection refused", check duration: 0ms.'
        - '[WARNING]  (8) : Health check for server app/app1 failed, reason: Layer4 connection problem, info: "Connection refused", check duration: 0ms.'
      no-match:
        - '[NOTICE]   (1) : New worker (8) forked'

  - id: haproxy/check-timeout
    title: "HAProxy's health check times out or fails in TLS"
    severity: warning
    match:
      - 'Server {server:path} is DOWN, reason: Layer4 timeout'
      - 'Server {server:path} is DOWN, reason: Layer7 timeout'
      - 'Server {server:path} is DOWN, reason: Layer6 invalid response'
    about: 'Server {backend}/'
    source: 'haproxy/haproxy src/check.c and cfgparse.c, and recordings of 2.6'
    examples:
      match:
        - '[WARNING]  (8) : Server app/app1 is DOWN, reason: Layer4 timeout, check duration: 2001ms.'
        - '[WARNING]  (8) : Server app/app1 is DOWN, reason: Layer7 timeout, check duration: 2001ms.'
        - '[WARNING]  (8) : Server app/app1 is DOWN, reason: Layer6 invalid response, check duration: 1ms.'
      no-match:
        - '[NOTICE]   (1) : New worker (8) forked'

  - id: haproxy/check-wrong-answer
    title: "HAProxy's health check gets an error response"
    severity: warning
    match:
      - 'Server {server:path} is DOWN, reason: Layer7 wrong status, code: {code:int}'
      - 'Health check for server {server:path} failed, reason: Layer7 wrong status, code: {code:int}'
    about: ['Server {backend}/', 'for server {backend}/']
    proves: 'The server answered; the answer was not 2xx or 3xx.'
    source: 'haproxy/haproxy src/check.c and cfgparse.c, and recordings of 2.6'
    examples:
      match:
        - '[WARNING]  (8) : Server app/app1 is DOWN, reason: Layer7 wrong status, code: 404, info: "NOT FOUND", check duration: 9ms. 1 active and 0 backup servers left.'
        - '[WARNING]  (8) : Health check for server app/app1 failed, reason: Layer7 wrong status, code: 404, check duration: 9ms, status: 0/2 DOWN.'
      no-match:
        - '[NOTICE]   (1) : New worker (8) forked'

  - id: haproxy/config-invalid
    title: 'The HAProxy configuration is invalid'
    severity: error
    match:
      - match: 'Fatal errors found in configuration'
        role: pointer
        any-program: true
      - match: 'Error(s) found in configuration file'
        role: pointer
        any-program: true
      - 'config : parsing [{file:path}] : '
    source: 'haproxy/haproxy src/check.c and cfgparse.c, and recordings of 2.6'
    examples:
      match:
        - '[ALERT]    (1) : config : Fatal errors found in configuration.'
        - '[ALERT]    (1) : config : Error(s) found in configuration file : /usr/local/etc/haproxy/haproxy.cfg'
        - '[ALERT]    (1) : config : parsing [/usr/local/etc/haproxy/haproxy.cfg:9] : unknown keyword ''blance'' in ''backend'' section'
      no-match:
        - '[NOTICE]   (1) : New worker (8) forked'

  - id: haproxy/no-server
    title: 'A backend of HAProxy has no server left'
    severity: error
    match:
      - match: 'backend ''{backend}'' has no server available!'
        class: peer-unreachable
        any-program: true
        object: '{backend}'
        meaning: All servers of a backend are down.
        fix: Look at the log of the services behind it; when they got new addresses, add a resolvers section.
        source: haproxy/haproxy src/backend.c @50872daa
      - match: 'backend {backend:word} has no server available!'
        class: peer-unreachable
        any-program: true
        object: '{backend}'
        meaning: All servers of a backend are down.
        fix: Look at the log of the services behind it; when they got new addresses, add a resolvers section.
        examples:
          match:
            - 'backend app has no server available!'
      - 'proxy {backend:word} has no server available!'
    about: ['backend ''{backend}'' has no', 'backend {backend:word} has no', 'proxy {backend:word} has no']
    source: 'haproxy/haproxy src/check.c and cfgparse.c, and recordings of 2.6'
    examples:
      match:
        - '[ALERT]    (8) : backend ''app'' has no server available!'
        - 'backend app has no server available!'
        - '[ALERT]    (8) : proxy app has no server available!'
      no-match:
        - '[NOTICE]   (1) : New worker (8) forked'

  # A new worker takes all servers to be up without saying so, and reports those that still fail.
  - id: haproxy/new-worker
    title: 'HAProxy has started or reloaded its configuration'
    severity: info
    match:
      - ') : New worker ({}) forked'
      - ') : New worker #1 ({}) forked'
    ends: ['haproxy/check-wrong-answer', 'haproxy/check-refused', 'haproxy/check-timeout', 'haproxy/no-server']
    source: 'a recording of 2.6'
    examples:
      match:
        - '[NOTICE]   (1) : New worker (8) forked'
        - '[NOTICE] 004/100000 (1) : New worker #1 (8) forked'
      no-match:
        - '[NOTICE]   (1) : Reloading HAProxy'

  - id: haproxy/request-without-server
    title: 'HAProxy answered 503 because no server was left'
    severity: neutral
    match:
      - '/<NOSRV> '
    source: 'haproxy/haproxy src/check.c and cfgparse.c, and recordings of 2.6'
    examples:
      match:
        - '10.0.0.1:4242 [05/Jan/2026:10:00:00.000] web app/<NOSRV> 0/-1/-1/-1/0 503 221 - - SC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"'
      no-match:
        - '[NOTICE]   (1) : New worker (8) forked'

  - id: haproxy/server-up
    title: 'A server of HAProxy is up again'
    severity: info
    match:
      - 'Server {server:path} is UP, reason:'
      - 'Server {server:path} is UP/READY'
      - 'Server {server:path} ({}) is UP/READY'
    about: 'Server {backend}/'
    ends: ['haproxy/check-wrong-answer', 'haproxy/check-refused', 'haproxy/check-timeout', 'haproxy/no-server']
    source: 'haproxy/haproxy src/check.c and cfgparse.c, and recordings of 2.6'
    examples:
      match:
        - '[WARNING]  (8) : Server app/app1 is UP, reason: Layer7 check passed, code: 200, check duration: 3ms.'
        - '[WARNING]  (8) : Server app/app1 is UP/READY (leaving forced maintenance).'
        - '[WARNING]  (8) : Server app/app1 (''app'') is UP/READY (resolves again).'
      no-match:
        - '[NOTICE]   (1) : New worker (8) forked'

  - id: haproxy/unresolved
    title: 'HAProxy cannot resolve a server and does not start'
    severity: error
    match:
      - match: 'could not resolve address ''{unresolved}'''
        class: name-not-resolved
        any-program: true
        object: '{unresolved}'
        meaning: A server line names a host that cannot be resolved at startup.
        fix: Put both on one network; or add resolvers with 127.0.0.11 and init-addr libc,none so that it starts anyway.
        source: haproxy/haproxy src/server.c @50872daa
    also: [haproxy/config-invalid]
    source: 'haproxy/haproxy src/check.c and cfgparse.c, and recordings of 2.6'
    examples:
      match:
        - '[ALERT]    (1) : config : [/usr/local/etc/haproxy/haproxy.cfg:12] : ''server app/app1'' : could not resolve address ''app1''.'
      no-match:
        - '[NOTICE]   (1) : New worker (8) forked'
