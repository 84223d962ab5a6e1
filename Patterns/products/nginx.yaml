product: nginx
images: [nginx, nginxinc/nginx-unprivileged, bitnami/nginx, openresty/openresty, linuxserver/nginx, linuxserver/swag, jwilder/nginx-proxy, nginxproxy/nginx-proxy]
image-names: [nginx]
repository: https://github.com/nginx/nginx
data:
  - {path: /usr/share/nginx/html, read: true, note: workers run as uid 101}
  - {path: /etc/nginx/conf.d, read: true, note: configuration}
rules:
  - match: 'host not found in upstream "{host}" in {file}:{line}'
    class: name-not-resolved
    object: '{host}'
    meaning: 'A name in proxy_pass or upstream is not known: that service is not running, has another name, or is on another network.'
    fix: Write the name of the service {host} as in the compose file, put both on one network, and add depends_on.
    source: nginx/nginx src/http/modules/ngx_http_fastcgi_module.c @3f6f7824
  - match: 'unknown directive "{directive}" in {file}:{line}'
    class: setting-invalid
    any-program: true
    object: '{directive}'
    meaning: nginx does not know a directive. It is misspelt, follows a missing semicolon or an invisible character at the start of the file, or needs a module that is not in the image.
    fix: Correct the line; test with nginx -t.
    source: nginx/nginx src/core/ngx_conf_file.c @3f6f7824
  - match: '"{directive}" directive is not allowed here in {file}:{line}'
    class: setting-invalid
    object: '{directive}'
    meaning: The line is in the wrong block; typical is a whole nginx.conf mounted into conf.d.
    fix: Mount whole configurations at /etc/nginx/nginx.conf and server blocks into /etc/nginx/conf.d.
    source: nginx/nginx src/core/ngx_conf_file.c @3f6f7824
  - match: 'unexpected end of file, expecting "{mark}" in {file}:{line}'
    class: setting-invalid
    object: '{file}:{line}'
    meaning: A brace or semicolon is missing.
    fix: Add the missing {mark} in {file}.
    source: nginx/nginx src/core/ngx_conf_file.c @3f6f7824
  - match: 'invalid number of arguments in "{directive}" directive in {file}:{line}'
    class: setting-invalid
    object: '{directive}'
    meaning: Something after {directive} is missing, often because a variable was empty when the file was made from a template.
    fix: Set the variable; limit substitution with NGINX_ENVSUBST_FILTER.
    source: nginx/nginx src/core/ngx_conf_file.c @3f6f7824
    examples:
      match:
        - |
          nginx-1  | nginx: [emerg] invalid number of arguments in "proxy_set_header" directive in /etc/nginx/conf.d/default.conf:8
          nginx-1 exited with code 1
  - match: 'open() "{file}" failed (2: No such file or directory) in {other}:{line}'
    class: file-missing
    object: '{file}'
    meaning: An included file is not in the container.
    fix: Mount {file}. If Docker made an empty folder of that name on the host, remove that first.
    source: nginx/nginx src/core/ngx_conf_file.c @3f6f7824
  - match: 'cannot load certificate "{file}": BIO_new_file() failed ('
    class: tls
    object: '{file}'
    meaning: The certificate is not there or cannot be read.
    fix: Mount the folder with the real files (with letsencrypt both live and archive, as live has only links), or obtain the certificate first over port 80.
    source: nginx/nginx src/event/ngx_event_openssl.c @3f6f7824
  - match: 'cannot load certificate key "{file}":'
    class: tls
    object: '{file}'
    meaning: The key is missing, unreadable or does not belong to the certificate.
    fix: Mount the matching key.
    source: nginx/nginx src/event/ngx_event_openssl.c @3f6f7824
  - match: 'bind() to {address}:{port} failed (98: Address already in use)'
    class: port-taken
    object: '{port}'
    meaning: Another process is using the port in this network namespace, or two listen lines clash.
    fix: Remove host networking or the second listen; when the engine itself says that the port is allocated, change ports:.
    source: nginx/nginx src/core/ngx_connection.c @3f6f7824
  - match: 'bind() to {address}:{port} failed (13: Permission denied)'
    class: path-not-permitted
    object: '{port}'
    meaning: An unprivileged user may not open ports below 1024.
    fix: Listen on 8080 in unprivileged images.
    source: nginx/nginx src/core/ngx_connection.c @3f6f7824
  - match: 'ERROR: {dir} exists, but {output} is not writable'
    class: path-not-permitted
    object: /etc/nginx/conf.d
    meaning: Templates are mounted but their result cannot be written.
    fix: Leave conf.d writable or set NGINX_ENVSUBST_OUTPUT_DIR.
    source: nginxinc/docker-nginx entrypoint/20-envsubst-on-templates.sh @b430becb
  - match: 'connect() failed (111: Connection refused) while connecting to upstream'
    class: connection-refused
    meaning: Nothing listens at the address that nginx uses for its upstream. Visitors see error 502.
    usual-fix: true
    fix: Use the port inside that container, not the published one, and its service name, not localhost; it must listen on 0.0.0.0.
    source: nginx/nginx src/http/ngx_http_upstream.c @3f6f7824
  - match: 'upstream timed out (110: Connection timed out) while'
    class: peer-unreachable
    meaning: The upstream service responds too slowly or not at all. Visitors see 504.
    fix: Look at that service; raise proxy_read_timeout for long work.
    source: nginx/nginx src/http/ngx_http_upstream.c @3f6f7824
  - match: 'could not be resolved ({}: '
    class: name-not-resolved
    object: resolver
    meaning: A host name in a variable could not be resolved at request time.
    fix: Use resolver 127.0.0.11 valid=10s inside Docker networks.
    source: nginx/nginx src/event/ngx_event_openssl_stapling.c @3f6f7824
  - match: 'client intended to send too large body: {} bytes'
    class: limit-reached
    object: client_max_body_size
    meaning: An upload is larger than allowed; visitors see 413.
    fix: Set client_max_body_size 100m; in the server block.
    source: nginx/nginx src/http/ngx_http_core_module.c @3f6f7824
  - class: path-not-permitted
    match:
      - 'directory index of "/usr/share/nginx/html/" is forbidden'
      - 'directory index of "/var/www/html/" is forbidden'
    object: index.html
    meaning: 'There is no index.html in the document root: the mount is wrong or empty. Visitors see error 403.'
    fix: Mount the folder that holds index.html at the path that the line names.
    source: nginx/nginx src/http/ngx_http_core_module.c @3f6f7824
  - match: 'no "ssl_certificate" is defined for'
    class: tls
    object: ssl_certificate
    meaning: A server listens with TLS but has no certificate.
    fix: Add ssl_certificate and ssl_certificate_key to that server block.
    source: nginx/nginx src @3f6f7824
  - match: 'a duplicate default server for {address}'
    class: setting-invalid
    object: '{address}'
    meaning: Two server blocks say default_server for the same address, often the mounted file and the default.conf of the image.
    fix: Remove one of them.
    source: nginx/nginx src @3f6f7824
  - match: 'duplicate upstream "{upstream}"'
    class: setting-invalid
    object: '{upstream}'
    meaning: The same upstream is defined twice, often because a copy of the file is in conf.d too.
    fix: Keep one upstream block of that name; often a copy of a file in conf.d is included too.
    source: nginx/nginx src @3f6f7824
  - match: '[emerg] unknown "{variable}" variable'
    class: setting-invalid
    object: '{variable}'
    meaning: The configuration uses a variable that does not exist.
    fix: Correct its name. In a template, only names that are set in the environment are replaced.
    source: nginx/nginx src @3f6f7824
  - match: '[emerg] getpwnam("{user}") failed'
    class: setting-invalid
    object: '{user}'
    meaning: The user in the "user" directive does not exist in this image.
    fix: Write "user nginx;" or remove the line.
    source: nginx/nginx src @3f6f7824
  - match: 'chown("{path}", {}) failed (1: Operation not permitted)'
    class: path-not-permitted
    object: '{path}'
    meaning: The container may not change the owner of its cache folder.
    fix: Add CHOWN, SETGID and SETUID to cap_add (the workers need the last two), or use the image nginxinc/nginx-unprivileged.
    source: nginx/nginx src @3f6f7824
  - match: 'could not build {}, you should increase {option}'
    class: setting-invalid
    object: '{option}'
    meaning: The names are too many or too long for the hash tables.
    fix: Set {option} to the next larger value (64, 128) in the http block.
    source: nginx/nginx src @3f6f7824
  - match: 'host not found in "{address}" of the "listen" directive'
    class: name-not-resolved
    object: '{address}'
    meaning: The address to listen on is a name that is not known here.
    fix: 'Write only the port: listen 80;'
    source: nginx/nginx src @3f6f7824
  - match: '(97: Address family not supported by protocol)'
    class: kernel-setting
    object: listen [::]
    meaning: The machine has no IPv6, but the configuration listens on it.
    fix: Remove the line listen [::]:80.
    source: nginx/nginx src @3f6f7824
  - match: 'upstream prematurely closed connection while'
    class: peer-unreachable
    object: upstream
    meaning: 'The upstream closed the connection before it responded: it crashed, restarted or timed out.'
    fix: Check what the upstream service logged at that time.
    source: nginx/nginx src @3f6f7824
    examples:
      match:
        - |
          nginx-1  | 2026/01/05 10:00:00 [error] 29#29: *1 upstream prematurely closed connection while reading response header from upstream
  - match: 'upstream sent too big header while reading response header'
    class: limit-reached
    object: proxy_buffer_size
    meaning: The response headers are larger than the buffer.
    fix: Set proxy_buffer_size 16k; and proxy_buffers 4 32k; for that location.
    source: nginx/nginx src @3f6f7824
  - match: 'conflicting server name "{name}" on'
    class: setting-invalid
    object: '{name}'
    meaning: Two server blocks have the same name and port; the second is not used.
    fix: Remove one of them or change its server_name.
    source: nginx/nginx src @3f6f7824
  - match: 'SSL_CTX_use_PrivateKey("{file}") failed'
    class: tls
    object: '{file}'
    meaning: The key does not belong to the certificate.
    fix: Use the key and the certificate that were made together.
    source: nginx/nginx src @3f6f7824
  - match: 'rewrite or internal redirection cycle while internally redirecting to "{page}"'
    class: file-missing
    object: '{page}'
    meaning: The page that try_files or error_page falls back to is not below the root; visitors see 500.
    fix: Check that the files of the site are in the folder that root names.
    source: output of nginx 1.22
  - match: 'open() "{path}" failed (2: No such file or directory), client: {client}'
    role: noise
    meaning: Somebody asked for a page that is not there.
  - match: 'can not modify {} (read-only file system?)'
    role: noise
    meaning: The start script wanted to add IPv6 and leaves the file as it is.
  - match: 'differs from the packaged version'
    role: noise
    meaning: Normal with a custom configuration.
  - match: 'SSL_do_handshake() failed{}while SSL handshaking, client:'
    role: noise
    meaning: Scanners and old clients; matters only when a known client complains.
  - match: 'Configuration complete; ready for start up'
    role: noise
    meaning: Initialisation has finished. The server starts only after this line, so it may not be accepting connections yet.
  - match: 'access forbidden by rule'
    role: noise
    meaning: A request was refused as the configuration says.
  - match: 'favicon.ico" failed (2: No such file or directory)'
    role: noise
    meaning: Browsers ask for an icon; nothing is broken.
  - match: 'robots.txt" failed (2: No such file or directory)'
    role: noise
    meaning: Search engines ask for this file; nothing is broken.
  - match: 'limiting requests, excess'
    role: noise
    meaning: The configured rate limit is being applied.
  - match: 'client closed connection while waiting for request'
    role: noise
    meaning: A client disconnected.
  - match: 'unknown directive "ssl" in {file}:{line}'
    class: setting-invalid
    object: ssl
    meaning: nginx 1.25.1 removed the directive ssl.
    fix: Replace `ssl on;` with the parameter ssl on each listen line of that server, as in `listen 443 ssl;`.
    versions: ">=1.25.1"
    source: nginx/nginx.org text/en/CHANGES @3924a7f8; the wording is from public reports
    examples:
      match:
        - |
          nginx-1  | 2026/01/05 10:00:00 [emerg] 1#1: unknown directive "ssl" in /etc/nginx/conf.d/default.conf:4
          nginx-1 exited with code 1
      no-match:
        - '2026/01/05 10:00:00 [emerg] 1#1: unknown directive "ssl_certficate" in /etc/nginx/conf.d/default.conf:4'
  - match: 'SSL_CTX_use_PrivateKey_file("{file}") failed'
    class: tls
    object: '{file}'
    meaning: The key does not belong to the first certificate in the certificate file, or cannot be loaded.
    fix: >-
      Put the server's own certificate first in the file of ssl_certificate, before the chain, and use the key that
      belongs to it.
    source: nginx/nginx.org xml/en/docs/http/configuring_https_servers.xml @3924a7f8
    examples:
      match:
        - '2026/01/05 10:00:00 [emerg] 1#1: SSL_CTX_use_PrivateKey_file("/etc/nginx/tls/example.key") failed (SSL: error:05800074:x509 certificate routines::key values mismatch)'
  - match: 'accept() failed (53: Software caused connection abort)'
    role: noise
    meaning: A client closed its connection before nginx took it.
    source: nginx/nginx.org xml/en/docs/faq/accept_failed.xml @3924a7f8
    examples:
      match:
        - 'accept() failed (53: Software caused connection abort) while accepting new connection on 0.0.0.0:80'

  - id: nginx/bind-not-permitted
    title: 'nginx has no permission to bind a low port'
    severity: error
    match:
      - match: 'bind() to {address:word} failed (13: Permission denied)'
        class: kernel-setting
        any-program: true
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [emerg] 1#1: bind() to 0.0.0.0:80 failed (13: Permission denied)'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/body-too-large
    title: 'A request is larger than client_max_body_size'
    severity: error
    match:
      - 'client intended to send too large body: {bytes:int} bytes'
      - 'client intended to send too large chunked body'
    captures: [bytes]
    proves: 'nginx refused the request with 413; the upstream never saw it.'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [error] 9#9: *7 client intended to send too large body: 2500000 bytes, client: 172.18.0.1, server: _, request: "POST /upload HTTP/1.1", host: "localhost"'
        - '2026/01/05 10:00:00 [error] 9#9: *7 client intended to send too large chunked body: 1048576+65536 bytes, client: 172.18.0.1'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/cannot-write
    shows: denied-path
    title: 'nginx cannot write to a file or folder'
    severity: error
    match:
      - match: 'mkdir() "{path}" failed (13: Permission denied)'
        class: path-not-permitted
        object: '{path}'
        meaning: 'The cache folder cannot be created: user: is set or the root file system is read-only.'
        fix: Use nginxinc/nginx-unprivileged, or mount tmpfs at /var/cache/nginx and /var/run.
        source: nginx/nginx src/core/ngx_file.c @3f6f7824
      - 'mkdir() "{path}" failed (30: Read-only file system)'
      - 'open() "{path}" failed (30: Read-only file system)'
      - 'open() "{path}.pid" failed (13: Permission denied)'
      - 'open() "{path}" failed (13: Permission denied) while reading upstream'
      - 'open() "/var/log/nginx/{path}" failed (13: Permission denied)'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [emerg] 1#1: mkdir() "/var/cache/nginx/client_temp" failed (13: Permission denied)'
        - '2026/01/05 10:00:00 [emerg] 1#1: mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)'
        - '2026/01/05 10:00:00 [emerg] 1#1: open() "/run/nginx.pid" failed (30: Read-only file system)'
        - '2026/01/05 10:00:00 [emerg] 1#1: open() "/run/nginx.pid" failed (13: Permission denied)'
        - '2026/01/05 10:00:00 [crit] 9#9: *2 open() "/var/cache/nginx/proxy_temp/1/00/0000000001" failed (13: Permission denied) while reading upstream'
        - 'nginx: [alert] could not open error log file: open() "/var/log/nginx/error.log" failed (13: Permission denied)'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/capability-missing
    title: 'nginx lacks the capability to change an owner or user'
    severity: error
    match:
      - 'chown("{path}", {uid:int}) failed (1: Operation not permitted)'
      - 'setgid({gid:int}) failed (1: Operation not permitted)'
      - 'setuid({uid:int}) failed (1: Operation not permitted)'
      - 'initgroups({user}) failed (1: Operation not permitted)'
    proves: 'CAP_CHOWN, CAP_SETUID or CAP_SETGID is missing.'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [emerg] 1#1: chown("/var/cache/nginx/client_temp", 101) failed (1: Operation not permitted)'
        - '2026/01/05 10:00:00 [emerg] 8#8: setgid(101) failed (1: Operation not permitted)'
        - '2026/01/05 10:00:00 [emerg] 8#8: setuid(101) failed (1: Operation not permitted)'
        - '2026/01/05 10:00:00 [emerg] 8#8: initgroups(nginx, 101) failed (1: Operation not permitted)'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/certificate-missing
    shows: missing-file
    title: 'A certificate or key that nginx needs is missing'
    severity: error
    match:
      - 'cannot load certificate "{path}": BIO_new_file() failed{}No such file'
      - 'cannot load certificate key "{path}": BIO_new_file() failed{}No such file'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [emerg] 1#1: cannot load certificate "/etc/nginx/certs/site.crt": BIO_new_file() failed (SSL: error:80000002:system library::No such file or directory)'
        - '2026/01/05 10:00:00 [emerg] 1#1: cannot load certificate key "/etc/nginx/certs/site.key": BIO_new_file() failed (SSL: error:80000002:system library::No such file or directory)'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/config-file-missing
    shows: missing-file
    title: 'A file in the nginx configuration does not exist'
    severity: error
    match:
      - '[emerg] {} open() "{path}" failed (2: No such file or directory)'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [emerg] 1#1: open() "/etc/nginx/snippets/tls.conf" failed (2: No such file or directory) in /etc/nginx/nginx.conf:12'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/config-invalid
    title: 'The nginx configuration is invalid'
    severity: error
    match:
      - '[emerg] {} unknown directive "{directive}" in {file:path}'
      - 'invalid number of arguments in "{directive}" directive in'
      - 'directive "{directive}" is not terminated by ";" in'
      - 'unexpected "{token}" in {file:path}'
      - 'unexpected end of file, expecting'
      - '"{directive}" directive is not allowed here in'
      - '"{directive}" directive is duplicate in'
      - '[emerg] {} invalid parameter "{directive}" in'
      - '[emerg] {} invalid URL prefix in'
      - '[emerg] {} unknown "{directive}" variable'
      - '[emerg] {} duplicate upstream "{directive}" in'
      - 'no "ssl_certificate" is defined for the "listen ... ssl" directive'
      - '[emerg] {} unexpected ";" in'
      - '[emerg] {} invalid port in'
      - '[emerg] {} invalid value "{directive}" in'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [emerg] 1#1: unknown directive "proxy_pas" in /etc/nginx/conf.d/default.conf:4'
        - '2026/01/05 10:00:00 [emerg] 1#1: invalid number of arguments in "listen" directive in /etc/nginx/nginx.conf:4'
        - '2026/01/05 10:00:00 [emerg] 1#1: directive "listen" is not terminated by ";" in /etc/nginx/nginx.conf:4'
        - '2026/01/05 10:00:00 [emerg] 1#1: unexpected "}" in /etc/nginx/nginx.conf:9'
        - '2026/01/05 10:00:00 [emerg] 1#1: unexpected end of file, expecting "}" in /etc/nginx/nginx.conf:19'
        - '2026/01/05 10:00:00 [emerg] 1#1: "server" directive is not allowed here in /etc/nginx/nginx.conf:1'
        - '2026/01/05 10:00:00 [emerg] 1#1: "root" directive is duplicate in /etc/nginx/nginx.conf:8'
        - '2026/01/05 10:00:00 [emerg] 1#1: invalid parameter "http3" in /etc/nginx/nginx.conf:4'
        - '2026/01/05 10:00:00 [emerg] 1#1: invalid URL prefix in /etc/nginx/nginx.conf:8'
        - '2026/01/05 10:00:00 [emerg] 1#1: unknown "upstreamhost" variable'
        - '2026/01/05 10:00:00 [emerg] 1#1: duplicate upstream "api" in /etc/nginx/nginx.conf:8'
        - '2026/01/05 10:00:00 [emerg] 1#1: no "ssl_certificate" is defined for the "listen ... ssl" directive in /etc/nginx/nginx.conf:8'
        - '2026/01/05 10:00:00 [emerg] 1#1: unexpected ";" in /etc/nginx/nginx.conf:9'
        - '2026/01/05 10:00:00 [emerg] 1#1: invalid port in upstream "api:http" in /etc/nginx/nginx.conf:9'
        - '2026/01/05 10:00:00 [emerg] 1#1: invalid value "yes" in "sendfile" directive, it must be "on" or "off" in /etc/nginx/nginx.conf:9'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/config-not-readable
    shows: denied-path
    title: 'nginx has no permission to open a file at startup'
    severity: error
    match:
      - '[emerg] {} open() "{path}" failed (13: Permission denied)'
      - 'cannot load certificate key "{path}": BIO_new_file() failed{}Permission denied'
    unless:
      - '.pid"'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [emerg] 1#1: open() "/etc/nginx/nginx.conf" failed (13: Permission denied)'
        - '2026/01/05 10:00:00 [emerg] 1#1: cannot load certificate key "/certs/key.pem": BIO_new_file() failed (SSL: error:8000000D:system library::Permission denied)'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/connections-above-limit
    title: "nginx's open file limit is lower than its connection limit"
    severity: neutral
    match:
      - 'worker_connections exceed open file resource limit: {limit:int}'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [warn] 1#1: 1024 worker_connections exceed open file resource limit: 40'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/connections-exhausted
    title: 'All connections of an nginx worker are in use'
    severity: error
    match:
      - match: 'worker_connections are not enough'
        class: limit-reached
        object: worker_connections
        meaning: All connections are in use; a proxy that calls itself in a loop is a frequent reason.
        fix: Raise worker_connections, or correct the loop.
        raises: worker_connections
        source: nginx/nginx src/core/ngx_connection.c @3f6f7824
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [alert] 9#9: 512 worker_connections are not enough'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/could-not-resolve
    title: 'nginx cannot resolve the name of an upstream while it runs'
    severity: warning
    match:
      - '{unresolved:host} could not be resolved ('
      - 'no resolver defined to resolve {unresolved:host}'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [error] 8#8: *1 api could not be resolved (3: Host not found), client: 172.18.0.1, server: _'
        - '2026/01/05 10:00:00 [error] 8#8: *1 no resolver defined to resolve api, client: 172.18.0.1, server: _'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/file-missing
    shows: missing-file
    title: 'A file that a client asked for does not exist'
    severity: neutral
    match:
      - 'open() "{path}" failed (2: No such file or directory), client:'
    proves-not: 'That anything is wrong: browsers and scanners ask for files that no site has.'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [error] 9#9: *2 open() "/usr/share/nginx/html/favicon.ico" failed (2: No such file or directory), client: 172.18.0.1, server: _, request: "GET /favicon.ico HTTP/1.1", host: "localhost"'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/file-not-readable
    shows: denied-path
    title: 'nginx has no permission to read a file that it should serve'
    severity: error
    match:
      - 'open() "{path}" failed (13: Permission denied), client:'
      - '"{path}" is forbidden (13: Permission denied)'
      - 'stat() "{path}" failed (13: Permission denied)'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [error] 9#9: *2 open() "/usr/share/nginx/html/index.html" failed (13: Permission denied), client: 172.18.0.1, server: _, request: "GET /index.html HTTP/1.1", host: "localhost"'
        - '2026/01/05 10:00:00 [error] 9#9: *1 "/usr/share/nginx/html/index.html" is forbidden (13: Permission denied), client: 172.18.0.1, server: _, request: "GET / HTTP/1.1", host: "localhost"'
        - '2026/01/05 10:00:00 [crit] 9#9: *1 stat() "/usr/share/nginx/html/" failed (13: Permission denied), client: 172.18.0.1'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/host-not-found
    title: 'nginx cannot resolve the name of an upstream and does not start'
    severity: error
    match:
      - match: 'host not found in upstream "{unresolved}"'
        class: name-not-resolved
        any-program: true
      - '[emerg] {} host not found in "{unresolved}"'
    proves: 'The name did not resolve when nginx started.'
    proves-not: 'That the name is wrong: the name of a stopped service does not resolve either.'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [emerg] 1#1: host not found in upstream "api:5000" in /etc/nginx/conf.d/default.conf:2'
        - '2026/01/05 10:00:00 [emerg] 1#1: host not found in "api:5000" of the "server" directive in /etc/nginx/nginx.conf:9'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/index-forbidden
    title: 'A client requested a folder that has no index file'
    severity: neutral
    match:
      - 'directory index of "{path}" is forbidden'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [error] 9#9: *1 directory index of "/usr/share/nginx/html/" is forbidden, client: 172.18.0.1, server: _'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/no-live-upstreams
    title: 'All servers of an upstream group are marked as down'
    severity: warning
    match:
      - match: 'no live upstreams while connecting to upstream'
        class: connection-refused
        object: upstream
        meaning: All upstream servers failed recently.
        fix: Check the log of the upstream service.
        source: nginx/nginx src @3f6f7824
        examples:
          match:
            - |
              nginx-1  | 2026/01/05 10:00:00 [error] 29#29: *1 no live upstreams while connecting to upstream
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [error] 8#8: *9 no live upstreams while connecting to upstream, client: 172.18.0.1, server: _'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/no-space
    shows: full-disk
    title: 'nginx cannot write: no space left'
    severity: error
    match:
      - 'failed (28: No space left on device)'
    also: [app/no-space]
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [crit] 9#9: *2 pwrite() "/var/cache/nginx/proxy_temp/1/00/0000000001" failed (28: No space left on device) while reading upstream'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/plain-to-tls
    title: 'A client sent plain HTTP to a TLS port of nginx'
    severity: neutral
    match:
      - 'client sent plain HTTP request to HTTPS port'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [info] 9#9: *2 client sent plain HTTP request to HTTPS port while reading client request headers'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/port-in-use
    title: 'nginx cannot bind its port: it is in use'
    severity: error
    match:
      - 'bind() to {address:word} failed (98: '
    also: [app/port-in-use]
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [emerg] 1#1: bind() to 0.0.0.0:80 failed (98: Address already in use)'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/response-buffered
    title: 'nginx buffers a response in a temporary file'
    severity: neutral
    match:
      - 'is buffered to a temporary file'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [warn] 9#9: *2 an upstream response is buffered to a temporary file /var/cache/nginx/proxy_temp/1'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/started
    shows: ready
    title: 'nginx has started'
    severity: info
    match:
      - match: 'start worker processes'
        role: ready
        any-program: true
    identifies: true
    ends: ['nginx/host-not-found', 'nginx/config-invalid', 'nginx/config-file-missing', 'nginx/certificate-missing']
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker processes'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: nginx/1.22.1'

  - id: nginx/too-many-open-files
    title: 'nginx has no file descriptors left'
    severity: error
    match:
      - 'failed (24: Too many open files)'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [crit] 9#9: accept4() failed (24: Too many open files)'
        - '2026/01/05 10:00:00 [alert] 9#9: *3 socket() failed (24: Too many open files) while connecting to upstream'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/upstream-certificate
    title: 'nginx does not accept the certificate of its upstream'
    severity: error
    match:
      - 'upstream SSL certificate verify error: {why} while SSL handshaking to upstream'
      - 'upstream SSL certificate does not match "{name}"'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [error] 9#9: *2 upstream SSL certificate verify error: (20:unable to get local issuer certificate) while SSL handshaking to upstream'
        - '2026/01/05 10:00:00 [error] 9#9: *2 upstream SSL certificate does not match "api" while SSL handshaking to upstream'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/upstream-closed
    title: 'The upstream closed the connection without an answer'
    severity: warning
    match:
      - 'upstream prematurely closed connection'
      - 'recv() failed (104: Connection reset by peer) while reading response header from upstream'
    check: >-
      Read the log of the upstream service at the same time: it may have crashed, or ended a worker that took too
      long.
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [error] 8#8: *9 upstream prematurely closed connection while reading response header from upstream, client: 172.18.0.1, server: _, request: "GET /api HTTP/1.1", upstream: "http://172.18.0.2:8000/api", host: "localhost"'
        - '2026/01/05 10:00:00 [error] 8#8: *9 recv() failed (104: Connection reset by peer) while reading response header from upstream, client: 172.18.0.1, server: _, request: "GET /api HTTP/1.1", upstream: "http://172.18.0.2:8000/api", host: "localhost"'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/upstream-header-too-big
    title: 'The upstream sends a header larger than the buffer'
    severity: error
    match:
      - 'upstream sent too big header'
    fix: Raise proxy_buffer_size and proxy_buffers, or their fastcgi_ equivalents, in that location.
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [error] 8#8: *9 upstream sent too big header while reading response header from upstream, client: 172.18.0.1, server: _, request: "GET /api HTTP/1.1", upstream: "http://172.18.0.2:8000/api", host: "localhost"'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/upstream-refused
    title: 'The upstream refuses connections from nginx'
    severity: warning
    match:
      - 'connect() failed (111: Connection refused) while connecting to upstream{}upstream: "{refused}"'
      - 'connect() failed (111: Unknown error) while connecting to upstream{}upstream: "{refused}"'
    proves: 'Nothing listened at that address and port at that time.'
    proves-not: 'That the upstream service is down: it may have another port or address.'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [error] 8#8: *2 connect() failed (111: Connection refused) while connecting to upstream, client: 172.18.0.1, server: _, request: "GET /api HTTP/1.1", upstream: "http://172.18.0.2:8000/api", host: "localhost"'
        - '2026/01/05 10:00:00 [error] 8#8: *2 connect() failed (111: Unknown error) while connecting to upstream, client: 172.18.0.1, server: _, request: "GET /api HTTP/1.1", upstream: "http://172.18.0.2:8000/api", host: "localhost"'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/upstream-timeout
    title: 'nginx times out waiting for its upstream'
    severity: error
    match:
      - 'upstream timed out (110: {}) while reading response header from upstream'
      - 'upstream timed out (110: {}) while reading upstream'
    proves: 'nginx connected, but got no response within proxy_read_timeout.'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [error] 8#8: *5 upstream timed out (110: Connection timed out) while reading response header from upstream, client: 172.18.0.1, server: _, request: "GET /api HTTP/1.1", upstream: "http://172.18.0.2:8000/api", host: "localhost"'
        - '2026/01/05 10:00:00 [error] 8#8: *5 upstream timed out (110: Connection timed out) while reading upstream, client: 172.18.0.1, server: _, request: "GET /api HTTP/1.1", upstream: "http://172.18.0.2:8000/api", host: "localhost"'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/upstream-tls-failed
    title: 'The TLS handshake with the upstream fails'
    severity: error
    match:
      - 'SSL_do_handshake() failed{}while SSL handshaking to upstream'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [error] 9#9: *2 SSL_do_handshake() failed (SSL: error:0A00010B:SSL routines::wrong version number) while SSL handshaking to upstream, client: 172.18.0.1'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/upstream-unreachable
    title: 'nginx cannot reach its upstream'
    severity: warning
    match:
      - 'upstream timed out (110: {}) while connecting to upstream{}upstream: "{unreachable}"'
      - 'connect() failed (113: {}) while connecting to upstream{}upstream: "{unreachable}"'
      - 'connect() failed (101: {}) while connecting to upstream{}upstream: "{unreachable}"'
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [error] 8#8: *5 upstream timed out (110: Connection timed out) while connecting to upstream, client: 172.18.0.1, server: _, request: "GET /api HTTP/1.1", upstream: "http://172.18.0.2:8000/api", host: "localhost"'
        - '2026/01/05 10:00:00 [error] 8#8: *2 connect() failed (113: No route to host) while connecting to upstream, client: 172.18.0.1, server: _, request: "GET /api HTTP/1.1", upstream: "http://172.18.0.2:8000/api", host: "localhost"'
        - '2026/01/05 10:00:00 [error] 8#8: *2 connect() failed (101: Network is unreachable) while connecting to upstream, client: 172.18.0.1, server: _, request: "GET /api HTTP/1.1", upstream: "http://172.18.0.2:8000/api", host: "localhost"'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'

  - id: nginx/worker-killed
    title: 'An nginx worker was killed by a signal'
    severity: error
    match:
      - 'worker process {pid:int} exited on signal {signal:int}'
    check: Read the signal in the line. 9 usually means the memory limit, and 11 a fault in nginx or one of its modules.
    source: 'nginx/nginx src, and recordings of 1.22'
    examples:
      match:
        - '2026/01/05 10:00:00 [alert] 1#1: worker process 29 exited on signal 9'
      no-match:
        - '2026/01/05 10:00:00 [notice] 1#1: start worker process 29'
