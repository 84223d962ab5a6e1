product: nginx-proxy-manager
images: [jc21/nginx-proxy-manager, jlesage/nginx-proxy-manager, zoeyvid/npmplus]
repository: https://github.com/NginxProxyManager/nginx-proxy-manager
data:
  - {path: /data, note: uid from PUID}
  - {path: /etc/letsencrypt, note: certificates}
rules:
  - match: '/data is not mounted! Check your docker configuration.'
    class: file-missing
    object: /data
    meaning: The data folder is not mounted.
    fix: Mount a volume at /data.
    source: NginxProxyManager/nginx-proxy-manager docker/rootfs/etc/s6-overlay/s6-rc.d/prepare/20-paths.sh @a62c2a6d
  - match: '/etc/letsencrypt is not mounted! Check your docker configuration.'
    class: file-missing
    object: /etc/letsencrypt
    meaning: The folder for certificates is not mounted.
    fix: Mount a volume at /etc/letsencrypt.
    source: NginxProxyManager/nginx-proxy-manager docker/rootfs/etc/s6-overlay/s6-rc.d/prepare/20-paths.sh @a62c2a6d
  - match: 'This docker container must be run as root, do not specify a user.'
    class: start-command-broken
    object: 'user:'
    meaning: 'The service sets user: in the compose file.'
    fix: Remove it and use PUID and PGID.
    source: NginxProxyManager/nginx-proxy-manager docker/rootfs/etc/s6-overlay/s6-rc.d/prepare/00-all.sh @a62c2a6d
  - match: 'host not found in upstream "{host}" in {file}:{line}'
    class: name-not-resolved
    object: '{host}'
    meaning: A manually written entry uses a host name that cannot be resolved.
    fix: Correct or remove that host; entries made on the page look names up later and do not stop the start.
    source: nginx/nginx src/http/modules/ngx_http_fastcgi_module.c @3f6f7824
  - match: 'cannot load certificate "{file}": BIO_new_file() failed'
    class: tls
    object: '{file}'
    meaning: A host uses a certificate whose files are gone.
    fix: Move that .conf out of /data/nginx/proxy_host, start, and choose another certificate in the web UI.
    source: nginx/nginx src/event/ngx_event_openssl.c @3f6f7824; NginxProxyManager/nginx-proxy-manager backend/internal/nginx.js
    examples:
      match:
        - |
          nginx-proxy-manager-1  | nginx: [emerg] cannot load certificate "/etc/letsencrypt/live/npm-1/fullchain.pem": BIO_new_file() failed
          nginx-proxy-manager-1 exited with code 1
  - match: 'Startup Error: {cause}'
    class: connection-refused
    object: DB_MYSQL_HOST
    meaning: The backend cannot start; ECONNREFUSED means that the database is unavailable, and the backend retries. Meanwhile the web UI shows Bad Gateway.
    fix: Check the DB_ settings.
    source: NginxProxyManager/nginx-proxy-manager backend/index.js @a62c2a6d
    examples:
      match:
        - |
          nginx-proxy-manager-1  | Startup Error: connect ECONNREFUSED 172.18.0.2:3306
  - match: "ER_ACCESS_DENIED_ERROR: Access denied for user '{user}'@'{host}' (using password: YES)"
    class: wrong-credentials
    object: DB_MYSQL_USER
    meaning: The database refuses the login.
    fix: Use the password that the database volume was made with.
    source: text of the database server, see mysql
  - match: 'Could not read JWT key pair from config file: {file}'
    class: setting-invalid
    object: keys.json
    meaning: The key file is damaged.
    fix: 'Check the owner of {file}. If its JSON is damaged, move it away: new keys are made, and users log in again.'
    replaces-data: true
    source: NginxProxyManager/nginx-proxy-manager backend/lib/config.js @a62c2a6d
    examples:
      no-match:
        - 'Could not read JWT key pair from config file: /data/main.db: No space left on device'
  - match: 'bind() to {address}:{port} failed (98: Address already in use)'
    class: port-taken
    object: '80'
    meaning: With host networking another server is using the port.
    fix: Free the port.
    source: nginx/nginx src/core/ngx_connection.c @3f6f7824
  - match: 'Some challenges have failed.'
    class: tls
    meaning: 'The certificate was refused: port 80 closed, wrong DNS, or a proxy in front.'
    fix: Open port 80 from outside, or use the DNS challenge.
    source: certbot/certbot certbot/src/certbot/_internal/auth_handler.py
  - match: 'acme:error:rateLimited'
    class: limit-reached
    object: Let's Encrypt
    meaning: Too many certificates were asked for in a short time.
    fix: Wait until the time that the line names, keep the stored certificates in a volume, and test with the staging server.
    source: letsencrypt/boulder
  - match: 'Timeout during connect (likely firewall problem)'
    class: peer-unreachable
    object: '80'
    meaning: The certificate authority cannot reach this machine from outside.
    fix: Open ports 80 and 443 in the firewall and forward them in the router; the DNS name must point to this machine.
    source: letsencrypt/boulder
  - match: 'DNS problem: NXDOMAIN looking up'
    class: name-not-resolved
    object: DNS
    meaning: The domain does not exist in public DNS.
    fix: Create the DNS record for that name, then try again.
    source: letsencrypt/boulder
  - match: 'Invalid response from http'
    class: refused-by-policy
    object: /.well-known/acme-challenge
    meaning: Another server or a redirect answers in place of this one.
    fix: Check that the DNS name points to this machine and that port 80 arrives at this container.
    source: letsencrypt/boulder
  - match: 'IP Ranges fetch failed, continuing anyway:'
    role: noise
    meaning: No internet; nothing is lost.
  - match: 'Changing ownership of certbot directories, this may take some time ...'
    role: noise
    meaning: Can take minutes on slow disks.
