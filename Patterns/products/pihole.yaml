product: pihole
images: [pihole/pihole]
repository: https://github.com/pi-hole/docker-pi-hole
data:
  - {path: /etc/pihole, uid: 1000}
rules:
  - match: 'failed to create listening socket for port 53: Address in use'
    class: port-taken
    object: '53'
    meaning: Another DNS server is using the port, on the host usually systemd-resolved.
    fix: Set DNSStubListener=no in resolved.conf and restart it, or publish on one address such as 192.168.1.2:53:53. When the engine itself refuses the port it is the same cause.
    source: pi-hole/FTL src/dnsmasq/network.c @8d1add8d
  - match: 'DNS resolution is currently unavailable'
    class: name-not-resolved
    meaning: The container cannot look names up while it loads its lists.
    fix: 'Give the service an outside resolver only, such as `dns: 1.1.1.1` or your router, since its own DNS server is not running yet.'
    source: seen in public reports
    examples:
      match:
        - |
          pihole-1  | DNS resolution is currently unavailable
  - match: 'DHCP requested but NET_ADMIN is not available. DHCP will not be started.'
    class: kernel-setting
    object: NET_ADMIN
    meaning: DHCP needs a capability.
    fix: >-
      Pi-hole needs this capability only as a DHCP server. Decide whether to add NET_ADMIN to cap_add: that lets the
      container reconfigure its network, which is the host's in host mode.
    source: pi-hole/docker-pi-hole src/bash_functions.sh @dd91b484
    examples:
      match:
        - |
          pihole-1  | DHCP requested but NET_ADMIN is not available. DHCP will not be started.
          pihole-1 exited with code 1
  - match: '[!] ERROR: Unable to set capabilities for pihole-FTL. Cannot run as non-root.'
    class: kernel-setting
    object: capabilities
    meaning: The container may not give capabilities to its server.
    fix: 'Add SETFCAP to cap_add of the service, because the image runs setcap on its server at each start.'
    source: pi-hole/docker-pi-hole src/bash_functions.sh @dd91b484
    examples:
      match:
        - 'ERROR [!] ERROR: Unable to set capabilities for pihole-FTL. Cannot run as non-root.'
  - match: 'Cannot parse config file: {cause}'
    class: setting-invalid
    object: pihole.toml
    meaning: The settings file is damaged.
    fix: Copy the file first. Then correct the line, or restore a backup; changes since the backup are lost.
    replaces-data: true
    source: pi-hole/FTL src/config/toml_reader.c @8d1add8d
    examples:
      match:
        - |
          pihole-1  | Cannot parse config file: line 12: missing =
      no-match:
        - 'Cannot parse config file: Permission denied'
  - match: 'ignoring query from non-local network {} (logged only once)'
    class: refused-by-policy
    object: FTLCONF_dns_listeningMode
    meaning: Queries that appear to come from other networks through Docker's NAT are dropped.
    fix: 'Set FTLCONF_dns_listeningMode=all, but only if port 53 is closed to the internet: it then answers everybody.'
    source: pi-hole/FTL src/dnsmasq/forward.c @8d1add8d
  - match: 'Rate-limiting {client} for at least {} seconds'
    class: refused-by-policy
    object: FTLCONF_dns_rateLimit_count
    meaning: One client sends too many queries. Behind NAT, all clients appear as one.
    fix: Raise the limit or find the client.
    source: pi-hole/FTL src/database/message-table.c @8d1add8d
  - match: 'No password set in environment or config file, assigning random password:'
    role: noise
    meaning: Use the password shown in the log line, or set FTLCONF_webserver_api_password.
  - match: 'v5 files detected that have not yet been migrated to v6'
    role: noise
    meaning: Pi-hole migrates the v5 files once.
  - match: 'No DNS upstream set in environment or config file, defaulting to Google DNS'
    role: noise
    meaning: Set FTLCONF_dns_upstreams.
