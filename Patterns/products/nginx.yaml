product: nginx
images: [nginx, nginxinc/nginx-unprivileged, bitnami/nginx, openresty/openresty, linuxserver/nginx, linuxserver/swag, jwilder/nginx-proxy, nginxproxy/nginx-proxy]
ready:
  - 'start worker processes'
refuses:
  - says: 'host not found in upstream "{host}" in {file}:{line}'
    class: name-not-resolved
    object: '{host}'
    means: 'A name in proxy_pass or upstream is not known: that service is not running, has another name, or is on another network.'
    fix: Write the name of the service {host} as in the compose file, put both on one network, and add depends_on.
    source: nginx/nginx src/http/modules/ngx_http_fastcgi_module.c @3f6f7824
  - says: 'unknown directive "{directive}" in {file}:{line}'
    class: setting-invalid
    object: '{directive}'
    means: Misspelt, a missing semicolon on the line before, an invisible mark at the start of the file, or a module that is not in the image.
    fix: Correct the line; test with nginx -t.
    source: nginx/nginx src/core/ngx_conf_file.c @3f6f7824
  - says: '"{directive}" directive is not allowed here in {file}:{line}'
    class: setting-invalid
    object: '{directive}'
    means: The line stands in the wrong block; typical is a whole nginx.conf mounted into conf.d.
    fix: Mount whole configurations at /etc/nginx/nginx.conf and server blocks into /etc/nginx/conf.d.
    source: nginx/nginx src/core/ngx_conf_file.c @3f6f7824
  - says: 'unexpected end of file, expecting "{mark}" in {file}:{line}'
    class: setting-invalid
    object: '{file}:{line}'
    means: A brace or semicolon is missing.
    fix: Add the missing {mark} in {file}.
    source: nginx/nginx src/core/ngx_conf_file.c @3f6f7824
  - says: 'invalid number of arguments in "{directive}" directive in {file}:{line}'
    class: setting-invalid
    object: '{directive}'
    means: Something after {directive} is missing, often because a variable was empty when the file was made from a template.
    fix: Set the variable; limit the replacing with NGINX_ENVSUBST_FILTER.
    source: nginx/nginx src/core/ngx_conf_file.c @3f6f7824
  - says: 'open() "{file}" failed (2: No such file or directory) in {other}:{line}'
    class: file-missing
    object: '{file}'
    means: An included file is not in the container.
    fix: Mount {file}. If Docker made an empty folder of that name on the host, remove that first.
    source: nginx/nginx src/core/ngx_conf_file.c @3f6f7824
  - says: 'cannot load certificate "{file}": BIO_new_file() failed ('
    class: tls
    object: '{file}'
    means: The certificate is not there or cannot be read.
    fix: Mount the folder with the real files (with letsencrypt both live and archive, as live has only links), or obtain the certificate first over port 80.
    source: nginx/nginx src/event/ngx_event_openssl.c @3f6f7824
  - says: 'cannot load certificate key "{file}":'
    class: tls
    object: '{file}'
    means: The key is missing, unreadable or does not belong to the certificate.
    fix: Mount the matching key.
    source: nginx/nginx src/event/ngx_event_openssl.c @3f6f7824
  - says: 'bind() to {address}:{port} failed (98: Address already in use)'
    class: port-taken
    object: '{port}'
    means: Another process has the port in this network namespace, or two listen lines clash.
    fix: Remove host networking or the second listen; when the engine itself says that the port is allocated, change ports:.
    source: nginx/nginx src/core/ngx_connection.c @3f6f7824
  - says: 'bind() to {address}:{port} failed (13: Permission denied)'
    class: path-not-permitted
    object: '{port}'
    means: A user without rights may not open ports below 1024.
    fix: Listen on 8080 in unprivileged images.
    source: nginx/nginx src/core/ngx_connection.c @3f6f7824
  - says: 'mkdir() "{path}" failed (13: Permission denied)'
    class: path-not-permitted
    object: '{path}'
    means: 'The cache folder cannot be made: user: is set or the root is read-only.'
    fix: Use nginxinc/nginx-unprivileged, or mount tmpfs at /var/cache/nginx and /var/run.
    source: nginx/nginx src/core/ngx_file.c @3f6f7824
  - says: 'ERROR: {dir} exists, but {output} is not writable'
    class: path-not-permitted
    object: /etc/nginx/conf.d
    means: Templates are mounted but their result cannot be written.
    fix: Leave conf.d writable or set NGINX_ENVSUBST_OUTPUT_DIR.
    source: nginxinc/docker-nginx entrypoint/20-envsubst-on-templates.sh @b430becb
  - says: 'connect() failed (111: Connection refused) while connecting to upstream'
    class: connection-refused
    means: The service behind it does not listen at that port. Visitors see error 502.
    fix: Use the port inside that container, not the published one, and its service name, not localhost; it must listen on 0.0.0.0.
    source: nginx/nginx src/http/ngx_http_upstream.c @3f6f7824
  - says: 'upstream timed out (110: Connection timed out) while'
    class: peer-unreachable
    means: The service behind answers too slowly or not at all. Visitors see 504.
    fix: Look at that service; raise proxy_read_timeout for long work.
    source: nginx/nginx src/http/ngx_http_upstream.c @3f6f7824
  - says: 'could not be resolved ({}: '
    class: name-not-resolved
    object: resolver
    means: A name in a variable could not be looked up at the request.
    fix: Use resolver 127.0.0.11 valid=10s inside Docker networks.
    source: nginx/nginx src/event/ngx_event_openssl_stapling.c @3f6f7824
  - says: 'client intended to send too large body: {} bytes'
    class: setting-invalid
    object: client_max_body_size
    means: An upload is larger than allowed; visitors see 413.
    fix: Set client_max_body_size 100m; in the server block.
    source: nginx/nginx src/http/ngx_http_core_module.c @3f6f7824
  - says:
      - 'directory index of "/usr/share/nginx/html/" is forbidden'
      - 'directory index of "/var/www/html/" is forbidden'
    class: path-not-permitted
    object: index.html
    means: 'There is no index.html in the folder of the pages: the mount is wrong or empty. Visitors see error 403.'
    fix: Mount the folder that holds index.html at the path that the line names.
    source: nginx/nginx src/http/ngx_http_core_module.c @3f6f7824
  - says: 'worker_connections are not enough'
    class: limit-reached
    object: worker_connections
    means: All connections are in use; a proxy that calls itself in a loop is a frequent reason.
    fix: Raise worker_connections, or correct the loop.
    source: nginx/nginx src/core/ngx_connection.c @3f6f7824
  - says: 'no "ssl_certificate" is defined for'
    class: tls
    object: ssl_certificate
    means: A server listens with TLS but has no certificate.
    fix: Add ssl_certificate and ssl_certificate_key to that server block.
    source: nginx/nginx src @3f6f7824
  - says: 'a duplicate default server for {address}'
    class: setting-invalid
    object: '{address}'
    means: Two server blocks say default_server for the same address, often the mounted file and the default.conf of the image.
    fix: Remove one of them.
    source: nginx/nginx src @3f6f7824
  - says: 'duplicate upstream "{upstream}"'
    class: setting-invalid
    object: '{upstream}'
    means: The same upstream is defined twice, often because a copy of the file lies in conf.d too.
    fix: Keep one upstream block of that name; often a copy of a file in conf.d is included too.
    source: nginx/nginx src @3f6f7824
  - says: '[emerg] unknown "{variable}" variable'
    class: setting-invalid
    object: '{variable}'
    means: The configuration uses a variable that does not exist.
    fix: Correct its name. In a template, only names that are set in the environment are replaced.
    source: nginx/nginx src @3f6f7824
  - says: '[emerg] getpwnam("{user}") failed'
    class: setting-invalid
    object: '{user}'
    means: The user in the line "user" does not exist in this image.
    fix: Write "user nginx;" or remove the line.
    source: nginx/nginx src @3f6f7824
  - says: 'chown("{path}", {}) failed (1: Operation not permitted)'
    class: path-not-permitted
    object: '{path}'
    means: The container may not change the owner of its cache folder.
    fix: Add CHOWN, SETGID and SETUID to cap_add (the workers need the last two), or use the image nginxinc/nginx-unprivileged.
    source: nginx/nginx src @3f6f7824
  - says: 'could not build {}, you should increase {option}'
    class: setting-invalid
    object: '{option}'
    means: There are more or longer names than the tables allow.
    fix: Set {option} to the next larger value (64, 128) in the http block.
    source: nginx/nginx src @3f6f7824
  - says: 'host not found in "{address}" of the "listen" directive'
    class: name-not-resolved
    object: '{address}'
    means: The address to listen on is a name that is not known here.
    fix: 'Write only the port: listen 80;'
    source: nginx/nginx src @3f6f7824
  - says: '(97: Address family not supported by protocol)'
    class: kernel-setting
    object: listen [::]
    means: The machine has no IPv6, but the configuration listens on it.
    fix: Remove the line listen [::]:80.
    source: nginx/nginx src @3f6f7824
  - says: 'no live upstreams while connecting to upstream'
    class: connection-refused
    object: upstream
    means: All servers behind it failed shortly before.
    fix: Look at the log of the service behind it.
    source: nginx/nginx src @3f6f7824
  - says: 'upstream prematurely closed connection while'
    class: peer-unreachable
    object: upstream
    means: 'The program behind it closed the connection before it answered: it crashed, restarted or ran out of time.'
    fix: Look at the log of the service behind it at the same time.
    source: nginx/nginx src @3f6f7824
  - says: 'upstream sent too big header while reading response header'
    class: limit-reached
    object: proxy_buffer_size
    means: The headers of the answer are larger than the buffer.
    fix: Set proxy_buffer_size 16k; and proxy_buffers 4 32k; for that location.
    source: nginx/nginx src @3f6f7824
  - says: 'conflicting server name "{name}" on'
    class: setting-invalid
    object: '{name}'
    means: Two server blocks have the same name and port; the second is not used.
    fix: Remove one of them or change its server_name.
    source: nginx/nginx src @3f6f7824
  - says: 'SSL_CTX_use_PrivateKey("{file}") failed'
    class: tls
    object: '{file}'
    means: The key does not belong to the certificate.
    fix: Use the key and the certificate that were made together.
    source: nginx/nginx src @3f6f7824
  - says: 'rewrite or internal redirection cycle while internally redirecting to "{page}"'
    class: file-missing
    object: '{page}'
    means: The page that try_files or error_page falls back to is not below the root; visitors see 500.
    fix: Check that the files of the site are in the folder that root names.
    source: output of nginx 1.22
harmless:
  - says: 'open() "{path}" failed (2: No such file or directory), client: {client}'
    why: Somebody asked for a page that is not there.
  - says: 'can not modify {} (read-only file system?)'
    why: The start script wanted to add IPv6 and leaves the file as it is.
  - says: 'differs from the packaged version'
    why: A configuration of your own; ordinary.
  - says: 'SSL_do_handshake() failed{}while SSL handshaking, client:'
    why: Scanners and old clients; matters only when a known client complains.
  - says: 'Configuration complete; ready for start up'
    why: The first preparation ended; the server for others starts only after this line, so it is no proof that it serves.
  - says: 'access forbidden by rule'
    why: A request was refused as the configuration says.
  - says: 'favicon.ico" failed (2: No such file or directory)'
    why: Browsers ask for an icon; nothing is broken.
  - says: 'robots.txt" failed (2: No such file or directory)'
    why: Search engines ask for this file; nothing is broken.
  - says: 'limiting requests, excess'
    why: The limit in the configuration works.
  - says: 'client closed connection while waiting for request'
    why: A client went away.
data:
  - {path: /usr/share/nginx/html, note: workers run as uid 101}
  - {path: /etc/nginx/conf.d, note: configuration}
