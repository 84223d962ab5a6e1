product: wg-easy
images: [ghcr.io/wg-easy/wg-easy, weejewel/wg-easy]
repository: https://github.com/wg-easy/wg-easy
data:
  - {path: /etc/wireguard}
rules:
  - match: 'Server Listening on http://0.0.0.0:51821'
    role: ready
  - match: 'WireGuard exited with the error: Cannot find device "wg0"'
    class: kernel-setting
    object: wireguard
    meaning: The host kernel has no WireGuard support, or the container is not allowed to create the interface.
    fix: >-
      Run `sudo modprobe wireguard` on the host, and add wireguard to /etc/modules. A tunnel also needs a capability.
      Decide whether to add NET_ADMIN to cap_add: that lets the container reconfigure its network, which is the host's
      in host mode.
    source: wg-easy/wg-easy#364; wg-easy/wg-easy docs/content/faq.md and docker-compose.yml @bc05e0ea
    examples:
      match:
        - |
          wg-easy-1  | WireGuard exited with the error: Cannot find device "wg0"
          wg-easy-1 exited with code 1
  - match: "can't initialize iptables table `{table}': Table does not exist (do you need to insmod?)"
    class: kernel-setting
    object: iptable_nat
    meaning: The legacy iptables kernel module is not loaded on the host.
    fix: Run modprobe iptable_nat ip6table_nat on the host, and add the modules to /etc/modules.
    source: wg-easy/wg-easy#1196
    examples:
      match:
        - |
          wg-easy-1  | can't initialize iptables table `nat': Table does not exist (do you need to insmod?)
          wg-easy-1 exited with code 1
  - match: "can't initialize iptables table `{table}': Permission denied (you must be root)"
    class: kernel-setting
    object: NET_ADMIN
    meaning: The container lacks the required privileges, for example on a rootless container engine.
    fix: >-
      A VPN needs a capability, and NET_RAW too on Podman. Decide whether to add NET_ADMIN to cap_add: that lets the
      container reconfigure its network, which is the host's in host mode.
    source: wg-easy/wg-easy#1554
    examples:
      match:
        - |
          wg-easy-1  | iptables v1.8.10: can't initialize iptables table `nat': Permission denied (you must be root)
          wg-easy-1 exited with code 1
  - match: 'DO NOT USE PASSWORD ENVIRONMENT VARIABLE. USE PASSWORD_HASH INSTEAD.'
    class: setting-invalid
    object: PASSWORD
    meaning: Version 14 accepts only a password hash.
    fix: Generate a hash with the image's wgpw command. In a compose file, write each $ as $$.
    versions: "14"
    source: wg-easy/wg-easy src/lib/Server.js @v14.0.0
    examples:
      match:
        - |
          wg-easy-1  | DO NOT USE PASSWORD ENVIRONMENT VARIABLE. USE PASSWORD_HASH INSTEAD.
          wg-easy-1 exited with code 1
  - match: 'WG_HOST Environment Variable Not Set!'
    class: setting-missing
    object: WG_HOST
    meaning: Up to version 14, the public hostname must be set.
    fix: Set WG_HOST; version 15 asks for it in the web interface.
    versions: "<15"
    source: wg-easy/wg-easy src/lib/WireGuard.js @v14.0.0
    examples:
      match:
        - |
          wg-easy-1  | WG_HOST Environment Variable Not Set!
          wg-easy-1 exited with code 1
  - match: "You can't log in with an insecure connection. Use HTTPS."
    class: refused-by-policy
    object: INSECURE
    meaning: Version 15 refuses logins over plain http.
    fix: Put a proxy with TLS in front of it.
    versions: ">=15"
    source: wg-easy/wg-easy src/i18n/locales/en.json @bc05e0ea (shown on the page)
