product: certbot
images: [certbot/certbot, certbot/dns-cloudflare, linuxserver/swag]
repository: https://github.com/certbot/certbot
data:
  - {path: /etc/letsencrypt, note: 'live has only links into archive: mount the whole'}
rules:
  - match: 'Successfully received certificate.'
    role: ready
  - match: 'Some challenges have failed.'
    class: tls
    meaning: The certificate authority could not verify that you control the domain; the lines above say why.
    fix: Check DNS, port 80, and that the webroot is the folder that the web server serves.
    source: certbot/certbot certbot/src/certbot/_internal/auth_handler.py @f769e35e
    examples:
      match:
        - |
          certbot-1  | Some challenges have failed.
          certbot-1 exited with code 1
  - match: 'Certbot failed to authenticate some domains (authenticator: {name}). The Certificate Authority reported these problems:'
    class: connection-refused
    meaning: The following lines list the domain, error type and detail, such as Timeout or 404.
    fix: 'Do what the detail in the next lines says: usually the DNS record or port 80.'
    source: certbot/certbot certbot/src/certbot/_internal/auth_handler.py @f769e35e
  - match: 'Could not bind TCP port {port} because it is already in use by another process on this system (such as a web server).'
    class: port-taken
    object: '80'
    meaning: Standalone mode needs port 80.
    fix: Stop the web server while Certbot runs, or use --webroot.
    source: certbot/certbot certbot/src/certbot/_internal/plugins/standalone.py @f769e35e
    examples:
      match:
        - |
          certbot-1  | Could not bind TCP port 80 because it is already in use by another process on this system (such as a web server).
          certbot-1 exited with code 1
  - match: 'Another instance of Certbot is already running.'
    class: data-locked
    object: .certbot.lock
    meaning: Another Certbot process that uses the same folders is running, perhaps in another container.
    fix: 'Wait for the other run or stop it. Do not remove the lock file: a lock ends with its process.'
    source: certbot/certbot certbot/src/certbot/_internal/lock.py @f769e35e
  - match: 'You must agree in order to register with the ACME server. Do you agree?'
    class: setting-missing
    object: '--agree-tos'
    meaning: Certbot is asking for confirmation, but the container is not interactive.
    fix: Add --agree-tos --non-interactive -m, followed by your email address.
    source: certbot/certbot certbot/src/certbot/_internal/main.py @f769e35e
  - match: 'Either run as root, or set --config-dir, --work-dir, and --logs-dir to writeable paths.'
    class: path-not-permitted
    object: /etc/letsencrypt
    meaning: The folders cannot be written.
    fix: 'Set --config-dir, --work-dir and --logs-dir to mounted folders that the container''s user may write to.'
    source: certbot/certbot certbot/src/certbot/util.py @f769e35e; tools/docker/Dockerfile
    examples:
      match:
        - 'ERROR Either run as root, or set --config-dir, --work-dir, and --logs-dir to writeable paths.'
  - match: 'The requested {name} plugin does not appear to be installed'
    class: module-missing
    meaning: The DNS plugin is not in this image.
    fix: Use the image certbot/dns-NAME.
    source: certbot/certbot certbot/src/certbot/_internal/plugins/selection.py @f769e35e
  - match: 'acme:error:rateLimited'
    class: limit-reached
    object: Let's Encrypt
    meaning: Too many certificates were asked for in a short time.
    fix: Wait until the time that the line names, keep the stored certificates in a volume, and test with the staging server.
    source: letsencrypt/boulder
  - match: 'Timeout during connect (likely firewall problem)'
    class: peer-unreachable
    object: '80'
    meaning: The certificate authority does not reach this machine from outside.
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
  - match: 'Certificate not yet due for renewal'
    role: noise
    meaning: Nothing to do.
  - match: 'Unsafe permissions on credentials configuration file:'
    role: noise
    meaning: Set mode 600.
