product: caddy
images: [caddy, lucaslorentz/caddy-docker-proxy, slothcroissant/caddy-cloudflaredns]
repository: https://github.com/caddyserver/caddy
data:
  - {path: /data, note: "certificates; must be kept, or the authority's limits are reached"}
  - {path: /config, note: saved configuration}
rules:
  - match: 'serving initial configuration'
    role: ready
    any-program: true
  - match: 'adapting config using caddyfile: {file}:{line}:'
    class: setting-invalid
    object: '{file}:{line}'
    meaning: The Caddyfile has an error at that line.
    fix: Correct it; test with caddy validate.
    source: caddyserver/caddy caddyconfig/load.go @0cf03d32
  - match: '{file}:{line}: unrecognized directive: {directive}'
    class: setting-invalid
    object: '{directive}'
    meaning: A directive is misspelt, or belongs to a plugin that is not built in.
    fix: Correct it or use an image with that plugin (built with xcaddy).
    source: caddyserver/caddy caddyconfig/httpcaddyfile/directives.go @0cf03d32
  - match: 'reading config from file: open {file}: no such file or directory'
    class: file-missing
    object: /etc/caddy/Caddyfile
    meaning: The Caddyfile is not where the command looks for it.
    fix: Mount it at /etc/caddy/Caddyfile, preferably by mounting its folder rather than the single file.
    source: caddyserver/caddy cmd/main.go @0cf03d32
    examples:
      match:
        - |
          caddy-1  | reading config from file: open /etc/caddy/Caddyfile: no such file or directory
          caddy-1 exited with code 1
  - match: 'module not registered: {module}'
    class: module-missing
    object: '{module}'
    meaning: A plugin, for instance a DNS provider, is not in this image.
    fix: Build an image with xcaddy --with that plugin.
    source: caddyserver/caddy modules.go @0cf03d32
  - match: 'loading initial config: loading new config: http app module: start: listening on {address}: listen tcp {}: bind: address already in use'
    class: port-taken
    meaning: The port is in use in this network namespace.
    fix: Stop the other server or stop using host networking.
    source: caddyserver/caddy caddy.go @0cf03d32
    examples:
      match:
        - |
          caddy-1  | loading initial config: loading new config: http app module: start: listening on :80: listen tcp :80: bind: address already in use
          caddy-1 exited with code 1
  - match: 'listen tcp {address}: bind: permission denied'
    class: path-not-permitted
    meaning: The user may not open a port below 1024.
    fix: 'Add NET_BIND_SERVICE to cap_add of the service, or let Caddy listen on a port above 1023.'
    source: caddyserver/caddy-docker Dockerfile.tmpl @62d13264; the text is that of Go
    examples:
      match:
        - |
          caddy-1  | Error: listen tcp :80: bind: permission denied
          caddy-1 exited with code 1
  - match: 'ambiguous site definition: {site}'
    class: setting-invalid
    object: '{site}'
    meaning: The same address appears in two blocks.
    fix: Merge the two blocks.
    source: caddyserver/caddy caddyconfig/httpcaddyfile/httptype.go @0cf03d32
  - match: 'server block without any key is global configuration, and if used, it must be first'
    class: setting-invalid
    meaning: A site block has no site name, often because the variable used for it is empty.
    fix: Set the variable or write the name.
    source: caddyserver/caddy caddyconfig/httpcaddyfile/httptype.go @0cf03d32
  - match: 'could not get certificate from issuer'
    class: tls
    meaning: The certificate authority rejected the request or could not reach the server.
    fix: Check that the name points here and that port 80 or 443 is open; use tls internal for local names.
    source: caddyserver/certmagic config.go @9f98c96d
  - match: 'dial tcp {address}: connect: connection refused'
    class: connection-refused
    meaning: The upstream service does not listen there; visitors see 502.
    fix: Use the service name and its container port in reverse_proxy.
    source: tailscale/go src/syscall/zerrors_linux_amd64.go @32975027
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
  - match: "Caddyfile input is not formatted; run 'caddy fmt --overwrite' to fix inconsistencies"
    role: noise
    meaning: Cosmetic.
  - match: 'admin endpoint disabled'
    role: noise
    meaning: As configured.
  - match: 'installing root certificate (you might be prompted for password)'
    role: noise
    meaning: This is for local host names; nothing uses that trust store in a container.
  - match: 'http: TLS handshake error from'
    role: noise
    meaning: Caused by a scanner or a client that does not trust the certificate.
  - match: 'failed to sufficiently increase receive buffer size'
    role: noise
    meaning: Only a performance hint.
  - match: 'parsing caddyfile tokens for ''{directive}'': wrong argument count or unexpected line ending after ''{word}'', at {file}:{line:int}'
    class: setting-invalid
    object: '{file}:{line}'
    meaning: The directive {directive} has too few or too many arguments.
    fix: >-
      Correct the arguments of {directive} in line {line} of {file}. If the line has an environment variable, set it: an
      empty one leaves no argument.
    source: >-
      caddyserver/caddy caddyconfig/caddyfile/dispenser.go; caddyserver/website src/docs/markdown/caddyfile/concepts.md
      @1a6bbd7d
    examples:
      match:
        - 'Error: adapting config using caddyfile: parsing caddyfile tokens for ''root'': wrong argument count or unexpected line ending after ''root'', at /etc/caddy/Caddyfile:3'
