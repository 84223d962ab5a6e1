product: cloudflared
images: [cloudflare/cloudflared]
ready:
  - 'Registered tunnel connection'
refuses:
  - says: 'Unauthorized: Invalid tunnel secret'
    class: wrong-credentials
    object: TUNNEL_TOKEN
    means: The token was replaced or belongs to a deleted tunnel.
    fix: Take the new one from the dashboard.
    source: seen in public reports
  - says: 'Provided Tunnel token is not valid.'
    class: setting-invalid
    object: TUNNEL_TOKEN
    means: The token is cut, has blanks or quotes around it, or the variable is empty.
    fix: Copy it anew into TUNNEL_TOKEN.
    source: cloudflare/cloudflared cmd/cloudflared/tunnel/subcommands.go @d1df7985
  - says: 'Cannot determine default configuration path. No file {names} in {paths}'
    class: file-missing
    means: No configuration was found; harmless with a token, an error without.
    fix: Mount /etc/cloudflared/config.yml, or use a token.
    source: cloudflare/cloudflared config/configuration.go @d1df7985
  - says: 'tunnel credentials file not found'
    class: file-missing
    means: The key file of a tunnel run by configuration is missing.
    fix: Mount it and give credentials-file.
    source: cloudflare/cloudflared cmd/cloudflared/tunnel/credential_finder.go @d1df7985
  - says: 'Unable to reach the origin service. The service may be down or it may not be responding to traffic from cloudflared'
    class: connection-refused
    means: The service behind does not answer; visitors see 502.
    fix: In the tunnel's settings use the service name and inner port, not localhost.
    source: cloudflare/cloudflared proxy/proxy.go @d1df7985
  - says: 'failed to dial to edge with quic:'
    class: peer-unreachable
    object: quic
    means: UDP to port 7844 does not get out.
    fix: Open it, or set TUNNEL_TRANSPORT_PROTOCOL=http2.
    source: cloudflare/cloudflared connection/errors.go @d1df7985
  - says: 'failed to resolve any edge address'
    class: name-not-resolved
    object: argotunnel.com
    means: DNS does not work in the container.
    fix: "Set dns: for the service or repair the host's resolver."
    source: cloudflare/cloudflared edgediscovery/allregions/regions.go @d1df7985
  - says: 'The last ingress rule must match all URLs (i.e. it should not have a hostname or path filter)'
    class: setting-missing
    object: ingress
    means: The list of services lacks its end.
    fix: 'Add - service: http_status:404 as the last.'
    source: cloudflare/cloudflared ingress/ingress.go @d1df7985
harmless:
  - says: 'ICMP proxy feature is disabled'
    why: Ping through the tunnel is off; nothing else.
  - says: 'Unregistered tunnel connection'
    why: One of four lines was renewed.
  - says: 'increase receive buffer size'
    why: Only a hint on speed.
  - says: 'Retrying connection in up to'
    why: One of four connections is made again.
data:
  - {path: /etc/cloudflared, note: only without a token}
