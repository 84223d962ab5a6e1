product: caddy
images: [caddy, lucaslorentz/caddy-docker-proxy, slothcroissant/caddy-cloudflaredns]
ready:
  - 'serving initial configuration'
refuses:
  - says: 'adapting config using caddyfile: {file}:{line}:'
    class: setting-invalid
    object: '{file}:{line}'
    means: The Caddyfile has an error at that line.
    fix: Correct it; test with caddy validate.
    source: caddyserver/caddy caddyconfig/load.go @0cf03d32
  - says: '{file}:{line}: unrecognized directive: {directive}'
    class: setting-invalid
    object: '{directive}'
    means: Misspelt, or it belongs to a plugin that is not built in.
    fix: Correct it or use an image with that plugin (built with xcaddy).
    source: caddyserver/caddy caddyconfig/httpcaddyfile/directives.go @0cf03d32
  - says: 'reading config from file: open {file}: no such file or directory'
    class: file-missing
    object: /etc/caddy/Caddyfile
    means: The Caddyfile is not where the command looks for it.
    fix: Mount it at /etc/caddy/Caddyfile, better its folder than the single file.
    source: caddyserver/caddy cmd/main.go @0cf03d32
  - says: 'module not registered: {module}'
    class: module-missing
    object: '{module}'
    means: A plugin, for instance a DNS provider, is not in this image.
    fix: Build an image with xcaddy --with that plugin.
    source: caddyserver/caddy modules.go @0cf03d32
  - says: 'loading initial config: loading new config: http app module: start: listening on {address}: listen tcp {address}: bind: address already in use'
    class: port-taken
    means: The port is in use in this network namespace.
    fix: Stop the other server or leave host networking.
    source: caddyserver/caddy caddy.go @0cf03d32
  - says: 'listen tcp {address}: bind: permission denied'
    class: path-not-permitted
    means: The user may not open a port below 1024.
    fix: 'Run as root as the image does, or add cap_add: NET_BIND_SERVICE.'
    source: caddyserver/caddy-docker Dockerfile.tmpl @62d13264; the text is that of Go
  - says: 'ambiguous site definition: {site}'
    class: setting-invalid
    object: '{site}'
    means: The same address stands in two blocks.
    fix: Join them.
    source: caddyserver/caddy caddyconfig/httpcaddyfile/httptype.go @0cf03d32
  - says: 'server block without any key is global configuration, and if used, it must be first'
    class: setting-invalid
    means: A site block lost its name, often because the variable in it is empty.
    fix: Set the variable or write the name.
    source: caddyserver/caddy caddyconfig/httpcaddyfile/httptype.go @0cf03d32
  - says: 'could not get certificate from issuer'
    class: tls
    means: The authority refused or could not reach the server.
    fix: Check that the name points here and that port 80 or 443 is open; use tls internal for local names.
    source: caddyserver/certmagic config.go @9f98c96d
  - says: 'dial tcp {address}: connect: connection refused'
    class: connection-refused
    means: The service behind does not listen there; visitors see 502.
    fix: Use the service name and its inner port in reverse_proxy.
    source: tailscale/go src/syscall/zerrors_linux_amd64.go @32975027
  - says: 'acme:error:rateLimited'
    class: limit-reached
    object: Let's Encrypt
    means: Too many certificates were asked for in a short time.
    fix: Wait until the time that the line names, keep the stored certificates in a volume, and test with the staging server.
    source: letsencrypt/boulder
  - says: 'Timeout during connect (likely firewall problem)'
    class: peer-unreachable
    object: '80'
    means: The certificate authority does not reach this machine from outside.
    fix: Open ports 80 and 443 in the firewall and forward them in the router; the DNS name must point to this machine.
    source: letsencrypt/boulder
  - says: 'DNS problem: NXDOMAIN looking up'
    class: name-not-resolved
    object: DNS
    means: The domain does not exist in public DNS.
    fix: Create the DNS record for that name, then try again.
    source: letsencrypt/boulder
  - says: 'Invalid response from http'
    class: refused-by-policy
    object: /.well-known/acme-challenge
    means: Another server or a redirect answers in place of this one.
    fix: Check that the DNS name points to this machine and that port 80 arrives at this container.
    source: letsencrypt/boulder
harmless:
  - says: "Caddyfile input is not formatted; run 'caddy fmt --overwrite' to fix inconsistencies"
    why: Cosmetic.
  - says: 'admin endpoint disabled'
    why: As configured.
  - says: 'installing root certificate (you might be prompted for password)'
    why: Local names; in a container nobody uses that trust store.
  - says: 'http: TLS handshake error from'
    why: A scanner or a client without trust in the certificate.
  - says: 'failed to sufficiently increase receive buffer size'
    why: Only a hint on speed.
data:
  - {path: /data, note: "certificates; must be kept, or the authority's limits are reached"}
  - {path: /config, note: saved configuration}
