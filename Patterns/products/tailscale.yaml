product: tailscale
images: [tailscale/tailscale, ghcr.io/tailscale/tailscale]
data:
  - {path: /var/lib/tailscale}
rules:
  - match: 'Startup complete, waiting for shutdown signal'
    role: ready
  - match: 'ensuring that /dev/net/tun exists'
    class: device-missing
    object: /dev/net/tun
    meaning: The container may not make its network device.
    fix: 'Add cap_add: [NET_ADMIN] and devices: [/dev/net/tun], or set TS_USERSPACE=true.'
    source: tailscale/tailscale cmd/containerboot/main.go @de9ec7ee
  - match: 'invalid key: API key does not exist'
    class: wrong-credentials
    object: TS_AUTHKEY
    meaning: The key for joining is wrong, used up or expired.
    fix: Make a new key in the admin page and set TS_AUTHKEY.
    source: seen in public reports
