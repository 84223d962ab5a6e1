product: cloudflared
images: [cloudflare/cloudflared]
repository: https://github.com/cloudflare/cloudflared
data:
  - {path: /etc/cloudflared, read: true, note: only without a token}
rules:
  - match: 'Registered tunnel connection'
    role: ready
  - match: 'Unauthorized: Invalid tunnel secret'
    class: wrong-credentials
    object: TUNNEL_TOKEN
    meaning: The token was replaced or belongs to a deleted tunnel.
    fix: Take the new one from the dashboard.
    source: seen in public reports
  - match: 'Provided Tunnel token is not valid.'
    class: setting-invalid
    object: TUNNEL_TOKEN
    meaning: The token is truncated, has blanks or quotes around it, or the variable is empty.
    fix: Copy it again into TUNNEL_TOKEN.
    source: cloudflare/cloudflared cmd/cloudflared/tunnel/subcommands.go @d1df7985
  - match: 'Cannot determine default configuration path. No file {names} in {paths}'
    class: file-missing
    meaning: No configuration was found; harmless with a token, an error without.
    fix: Mount /etc/cloudflared/config.yml, or use a token.
    source: cloudflare/cloudflared config/configuration.go @d1df7985
  - match: 'tunnel credentials file not found'
    class: file-missing
    meaning: The credentials file is missing for a tunnel that is run from a configuration file.
    fix: Mount it and set credentials-file.
    source: cloudflare/cloudflared cmd/cloudflared/tunnel/credential_finder.go @d1df7985
    examples:
      match:
        - |
          cloudflared-1  | tunnel credentials file not found
          cloudflared-1 exited with code 1
  - match: 'Unable to reach the origin service. The service may be down or it may not be responding to traffic from cloudflared'
    class: connection-refused
    meaning: The upstream service does not answer; visitors see 502.
    usual-fix: true
    fix: In the tunnel's settings use the service name and container port, not localhost.
    source: cloudflare/cloudflared proxy/proxy.go @d1df7985
  - match: 'failed to dial to edge with quic:'
    class: peer-unreachable
    object: quic
    meaning: Outbound UDP traffic to port 7844 is blocked.
    fix: Open it, or set TUNNEL_TRANSPORT_PROTOCOL=http2.
    source: cloudflare/cloudflared connection/errors.go @d1df7985
  - match: 'failed to resolve any edge address'
    class: name-not-resolved
    object: argotunnel.com
    meaning: DNS does not work in the container.
    fix: "Set dns: for the service or repair the host's resolver."
    source: cloudflare/cloudflared edgediscovery/allregions/regions.go @d1df7985
  - match: 'The last ingress rule must match all URLs (i.e. it should not have a hostname or path filter)'
    class: setting-missing
    object: ingress
    meaning: The list of services lacks the final catch-all rule.
    fix: 'Add - service: http_status:404 as the last rule.'
    source: cloudflare/cloudflared ingress/ingress.go @d1df7985
    examples:
      match:
        - |
          cloudflared-1  | The last ingress rule must match all URLs (i.e. it should not have a hostname or path filter)
          cloudflared-1 exited with code 1
  - match: 'ICMP proxy feature is disabled'
    role: noise
    meaning: Ping through the tunnel is unavailable; nothing else is affected.
  - match: 'Unregistered tunnel connection'
    role: noise
    meaning: One of four connections was renewed.
  - match: 'increase receive buffer size'
    role: noise
    meaning: Only a performance hint.
  - match: 'Retrying connection in up to'
    role: noise
    meaning: One of the four connections is being re-established.
