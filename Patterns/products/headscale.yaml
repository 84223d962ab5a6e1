product: headscale
images: [headscale/headscale, ghcr.io/juanfont/headscale]
ready:
  - 'listening and serving HTTP on'
refuses:
  - says: 'error loading config{cause}'
    class: setting-invalid
    object: /etc/headscale/config.yaml
    means: The configuration is missing or not accepted; the rest of the line says why.
    fix: Take config-example.yaml of the same version and enter your values again.
    source: juanfont/headscale cmd/headscale @f20f1f12
  - says: 'dns.base_domain must be set when using MagicDNS'
    class: setting-missing
    object: dns.base_domain
    means: A setting for the names of the machines is missing.
    fix: 'Set dns: base_domain: in config.yaml; it must differ from server_url.'
    source: juanfont/headscale hscontrol/types/config.go @f20f1f12
data:
  - {path: /var/lib/headscale}
  - {path: /etc/headscale}
