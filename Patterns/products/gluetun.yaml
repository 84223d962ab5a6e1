product: gluetun
images: [qmcgaw/gluetun, ghcr.io/qdm12/gluetun]
repository: https://github.com/qdm12/gluetun
data:
  - {path: /gluetun}
rules:
  - role: ready
    match:
      - 'Public IP address is'
  - match: 'AUTH: Received control message: AUTH_FAILED'
    class: wrong-credentials
    object: OPENVPN_USER
    meaning: The VPN provider refuses the login.
    fix: Use the VPN user and password of the provider, which often differ from those of its web page.
    source: qdm12/gluetun internal/openvpn @b1193252
  - class: setting-missing
    match:
      - 'private key is not set'
      - 'interface address is not set'
    object: WIREGUARD_PRIVATE_KEY
    meaning: A setting of WireGuard is missing.
    fix: Set WIREGUARD_PRIVATE_KEY and WIREGUARD_ADDRESSES from the file that the provider gives.
    source: qdm12/gluetun internal/configuration/settings @b1193252
  - match: 'checking TUN device:'
    class: device-missing
    object: /dev/net/tun
    meaning: The container has no network device for the VPN.
    fix: >-
      Add /dev/net/tun under devices. A VPN also needs a capability. Decide whether to add NET_ADMIN to cap_add: that
      lets the container reconfigure its network, which is the host's in host mode.
    source: qdm12/gluetun internal/tun/tun.go @b1193252
    examples:
      match:
        - |
          gluetun-1  | ERROR checking TUN device: TUN device is not available
          gluetun-1 exited with code 1
