product: headscale
images: [headscale/headscale, ghcr.io/juanfont/headscale]
repository: https://github.com/juanfont/headscale
data:
  - {path: /var/lib/headscale}
  - {path: /etc/headscale, read: true}
rules:
  - match: 'listening and serving HTTP on'
    role: ready
  - match: 'error loading config{cause}'
    class: setting-invalid
    object: /etc/headscale/config.yaml
    meaning: The configuration is missing or not accepted; the rest of the line says why.
    fix: Take config-example.yaml of the same version and enter your values again.
    source: juanfont/headscale cmd/headscale @f20f1f12
  - match: 'dns.base_domain must be set when using MagicDNS'
    class: setting-missing
    object: dns.base_domain
    meaning: The base domain for machine names is not set.
    fix: 'Set dns: base_domain: in config.yaml; it must differ from server_url.'
    source: juanfont/headscale hscontrol/types/config.go @f20f1f12
