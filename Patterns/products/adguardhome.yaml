product: adguardhome
images: [adguard/adguardhome]
repository: https://github.com/AdguardTeam/AdGuardHome
data:
  - {path: /opt/adguardhome/work}
  - {path: /opt/adguardhome/conf}
rules:
  - match: 'AdGuard Home is available at the following addresses:'
    role: ready
  - match: 'listen udp {address}:53: bind: address already in use'
    class: port-taken
    object: '53'
    meaning: Another DNS server is using the port; on the host, this is usually systemd-resolved.
    fix: Set DNSStubListener=no in resolved.conf, or publish on one address of the host.
    source: AdguardTeam/AdGuardHome internal/home/web.go @75e43ab5
  - match: 'listen udp {address}:53: bind: permission denied'
    class: path-not-permitted
    object: '53'
    meaning: The user may not open the port.
    fix: Set dns.port in AdGuardHome.yaml to a port above 1023, and publish it as port 53 of the host.
    source: tailscale/go src/syscall/zerrors_linux_amd64.go @32975027; AdguardTeam/AdGuardHome docker/build.Dockerfile @75e43ab5
    examples:
      match:
        - |
          adguardhome-1  | [fatal] listen udp 0.0.0.0:53: bind: permission denied
          adguardhome-1 exited with code 1
  - match: 'parsing config file for upgrade: {cause}'
    class: setting-invalid
    object: AdGuardHome.yaml
    meaning: The configuration is not valid YAML.
    fix: >-
      Copy the file, then correct it. Only if that fails, restore this one file from a backup; its later changes are
      lost.
    replaces-data: true
    source: AdguardTeam/AdGuardHome internal/configmigrate/migrator.go @75e43ab5
    examples:
      match:
        - |
          adguardhome-1  | parsing config file for upgrade: yaml: control characters are not allowed
          adguardhome-1 exited with code 1
      no-match:
        - 'parsing config file for upgrade: Permission denied'
  - match: 'unknown current schema version'
    class: data-version
    object: schema_version
    meaning: The configuration was written by a newer version.
    fix: Use that version again.
    source: AdguardTeam/AdGuardHome internal/configmigrate/migrator.go @75e43ab5
  - match: 'validating tcp ports: {cause}'
    class: setting-invalid
    meaning: Two services have the same port.
    fix: Correct it in the configuration.
    source: AdguardTeam/AdGuardHome internal/home/config.go @75e43ab5
  - match: 'dns.bind_hosts at index {} is not a valid ip address'
    class: setting-invalid
    object: dns.bind_hosts
    meaning: An address in the configuration is wrong.
    fix: Correct dns.bind_hosts.
    source: AdguardTeam/AdGuardHome internal/home/config.go @75e43ab5
  - match: 'starting dns server: {cause}'
    class: tls
    meaning: 'The DNS server does not start because of its port or certificate.'
    fix: 'The rest of the line says what is wrong: free the port, or correct the certificate.'
    source: AdguardTeam/AdGuardHome internal/home/dns.go @75e43ab5
  - match: 'writing new config: {cause}'
    class: setting-invalid
    meaning: The configuration folder cannot be written.
    fix: >-
      AdGuard Home rewrites its configuration, so give it a writable folder of its own instead of a single mounted file.
    source: AdguardTeam/AdGuardHome internal/home/config.go @75e43ab5
    examples:
      match:
        - |
          adguardhome-1  | [fatal] writing new config: rename failed
          adguardhome-1 exited with code 1
