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
    fix: >-
      Give the service only an outside resolver under `dns:`, such as your router or a public one, since its own DNS
      server is not running yet.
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
    fix: >-
      Copy the file, then correct the line. Only if that fails, restore this one file from a backup; its later changes
      are lost.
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
  - match:
      - 'Maximum number of concurrent DNS queries reached (max:'
      - 'Maximum number of concurrent DNS queries to {} reached (max:'
    class: limit-reached
    meaning: Too many queries are waiting for an upstream server, which is slow or does not answer, or a client floods Pi-hole.
    fix: >-
      Check that the upstream servers answer. In the query log, look just before this warning for a client or domain
      that repeats.
    source: pi-hole/docs docs/ftldns/dnsmasq_warn.md @7c96feb5
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52M] WARNING: dnsmasq: Maximum number of concurrent DNS queries reached (max: 150)'
  - match: 'warning: interface {interface:word} does not currently exist'
    class: setting-invalid
    object: '{interface}'
    meaning: Pi-hole is set to listen on {interface}, which does not exist in the container.
    fix: Set FTLCONF_dns_interface (INTERFACE before version 6) to the name that the intended interface has in the container.
    source: pi-hole/docs docs/ftldns/dnsmasq_warn.md @7c96feb5; docs/docker/upgrading/v5-v6.md
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52M] WARNING: dnsmasq: warning: interface enp2s0 does not currently exist'
  - match: 'ignoring nameserver {address:word} - local interface'
    class: setting-invalid
    object: '{address}'
    meaning: The upstream server {address} is Pi-hole itself, and is ignored.
    fix: Replace it in the list of upstream servers with the address and port of the resolver that you meant.
    source: pi-hole/docs docs/ftldns/dnsmasq_warn.md @7c96feb5
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52M] WARNING: dnsmasq: ignoring nameserver 127.0.0.1 - local interface'
  - match: 'nameserver {address:word} refused to do a recursive query'
    class: refused-by-policy
    object: '{address}'
    meaning: The upstream server {address} does not resolve other domains for Pi-hole.
    fix: Use a recursive resolver as the upstream server. If this one is yours, allow recursion for Pi-hole's address only.
    source: pi-hole/docs docs/ftldns/dnsmasq_warn.md @7c96feb5
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52M] WARNING: dnsmasq: nameserver 192.168.1.1 refused to do a recursive query'
  - match: 'DHCP range {} is not consistent with netmask'
    class: setting-invalid
    meaning: The first or last address of the DHCP range is outside the subnet.
    fix: Set FTLCONF_dhcp_start and FTLCONF_dhcp_end (DHCP_START and DHCP_END before version 6) to addresses in the same subnet.
    source: pi-hole/docs docs/ftldns/dnsmasq_warn.md @7c96feb5; docs/docker/upgrading/v5-v6.md
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52M] WARNING: dnsmasq: DHCP range 192.168.1.100 -- 192.168.2.200 is not consistent with netmask 255.255.255.0'
  - match: 'duplicate IP address {address:word} ({}) in dhcp-config directive'
    class: setting-invalid
    object: '{address}'
    meaning: Two static DHCP leases have the address {address}.
    fix: Give one of the two devices another address in the static leases.
    source: pi-hole/docs docs/ftldns/dnsmasq_warn.md @7c96feb5
    examples:
      match:
        - '2026-01-05 10:00:00.000 UTC [52M] WARNING: dnsmasq: duplicate IP address 192.168.1.20 (printer) in dhcp-config directive'
  - match: 'reducing DNS packet size for nameserver'
    role: noise
    meaning: An upstream server answers only smaller packets, and Pi-hole adapts to it.
