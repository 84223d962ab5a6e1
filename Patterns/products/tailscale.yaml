product: tailscale
images: [tailscale/tailscale, ghcr.io/tailscale/tailscale]
repository: https://github.com/tailscale/tailscale
data:
  - {path: /var/lib/tailscale}
rules:
  - match: 'Startup complete, waiting for shutdown signal'
    role: ready
  - match: 'ensuring that /dev/net/tun exists'
    class: device-missing
    object: /dev/net/tun
    meaning: The container has no permission to create its network device.
    fix: >-
      Set TS_USERSPACE=true. Kernel networking needs the device /dev/net/tun and a capability instead. Decide whether to
      add NET_ADMIN to cap_add: that lets the container reconfigure its network, which is the host's in host mode.
    source: tailscale/tailscale cmd/containerboot/main.go @de9ec7ee
    examples:
      match:
        - |
          tailscale-1  | error ensuring that /dev/net/tun exists
          tailscale-1 exited with code 1
  - match: 'invalid key: API key does not exist'
    class: wrong-credentials
    object: TS_AUTHKEY
    meaning: The auth key is wrong, used up or expired.
    fix: Generate a new key on the admin page and set TS_AUTHKEY.
    source: seen in public reports
    examples:
      match:
        - |
          tailscale-1  | invalid key: API key does not exist
          tailscale-1 exited with code 1
