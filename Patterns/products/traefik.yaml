product: traefik
images: [traefik]
image-names: [traefik]
repository: https://github.com/traefik/traefik
data:
  - {path: /letsencrypt, note: or wherever storage= points; acme.json with mode 600}
rules:
  - match: 'Starting provider aggregator'
    role: ready
  - match: 'permissions {} for {file} are too open, please use 600'
    class: path-not-permitted
    object: '{file}'
    mode: go-rwx
    meaning: The certificate file is readable by other users; the resolver is skipped and the default certificate is served.
    fix: Run chmod 600 acme.json, or copy the file into a named volume; Windows mounts do not preserve file modes.
    source: traefik/traefik pkg/provider/acme/local_store_unix.go @fd5a576d
    examples:
      match:
        - |
          traefik-1  | permissions 644 for /letsencrypt/acme.json are too open, please use 600
  - match: 'client version {} is too old. Minimum supported API version is {}, please upgrade your client to a newer version'
    class: protocol-mismatch
    object: /var/run/docker.sock
    meaning: The Docker client in older Traefik versions uses an API version that Engine 29 no longer supports.
    fix: Use Traefik 3.6.1 or later (2.11.31 in the 2 series).
    source: moby/moby daemon/server/middleware/version.go @b985e231
  - match: 'permission denied while trying to connect to the {} at unix:///var/run/docker.sock'
    class: path-not-permitted
    object: /var/run/docker.sock
    meaning: The user in the container may not use the socket, or SELinux forbids it.
    fix: >-
      Set providers.docker.endpoint to a Docker socket proxy that allows only reading. Decide whether to add the
      socket's group with group_add instead: that gives the container control of the host.
    source: moby/moby client/request.go @b985e231
    examples:
      match:
        - |
          traefik-1  | permission denied while trying to connect to the Docker daemon socket at unix:///var/run/docker.sock
          traefik-1 exited with code 1
  - match: 'Cannot connect to the Docker daemon at unix:///var/run/docker.sock'
    class: file-missing
    object: /var/run/docker.sock
    meaning: Traefik cannot get the list of containers from Docker.
    fix: >-
      Set providers.docker.endpoint to a Docker socket proxy that allows only reading. Decide whether to mount
      /var/run/docker.sock instead: that gives the container control of the host, even with :ro.
    source: seen in public reports; traefik/traefik docs/content/reference/install-configuration/providers/docker.md @fd5a576d
    examples:
      match:
        - |
          traefik-1  | Cannot connect to the Docker daemon at unix:///var/run/docker.sock
          traefik-1 exited with code 1
  - match: 'Failed to retrieve information of the docker client and server host'
    class: connection-refused
    object: /var/run/docker.sock
    meaning: The Docker engine cannot be reached; the reason follows.
    fix: 'Read the reason in the line: the socket or its proxy is unreachable, or the engine is too new for this Traefik.'
    source: traefik/traefik pkg/provider/docker/pdocker.go @fd5a576d
  - match: 'field not found, node: {option}'
    class: setting-invalid
    object: '{option}'
    meaning: A label or a line of the configuration has a name that this version does not know.
    fix: Correct {option}; many names differ between major versions.
    source: traefik/traefik docs/content/getting-started/faq.md @fd5a576d
  - match: 'is skipped from the resolvers list'
    class: path-not-permitted
    object: acme.json
    meaning: The certificate storage cannot be used, so no certificate is issued.
    fix: Set mode 600 on acme.json on the host; it must be a file, not a folder.
    source: traefik/traefik cmd/traefik/traefik.go @fd5a576d
  - match: 'Docker provider `swarmMode` option has been removed in v3, please use the Swarm Provider instead.'
    class: setting-invalid
    meaning: Startup options from version 2 are still set; there are similar lines for pilot, marathon, rancher, jaeger and others.
    fix: Remove or rename the option that is named.
    versions: ">=3"
    source: traefik/traefik pkg/cli/deprecation.go @fd5a576d
  - match: 'Unable to obtain ACME certificate for domains'
    class: tls
    meaning: 'The certificate authority refused the request or could not reach the server. The domain points elsewhere, port 80 or 443 is closed, or there were too many attempts.'
    fix: Read the reason that follows; check DNS and the port, and test with the staging server.
    source: traefik/traefik pkg/provider/acme/provider.go @fd5a576d
    examples:
      match:
        - |
          traefik-1  | ERR Unable to obtain ACME certificate for domains "app.example.com"
  - match: 'Router uses a nonexistent certificate resolver'
    class: setting-invalid
    meaning: A label names a certresolver that the static configuration does not define, or one that was skipped because of acme.json.
    fix: Use the same name in both places and look for an earlier error on that resolver.
    source: traefik/traefik cmd/traefik/traefik.go @fd5a576d
  - match: "EntryPoint doesn't exist"
    class: setting-invalid
    meaning: A router asks for an entry point that is not defined.
    fix: Use a name defined with --entrypoints., spelled exactly the same.
    source: traefik/traefik pkg/config/runtime/runtime_http.go @fd5a576d
    examples:
      match:
        - |
          traefik-1  | ERR EntryPoint doesn't exist entryPointName=websecure routerName=app@docker
  - match: "Could not find network named {network} for container {container}. Maybe you're missing the project's prefix in the label?"
    class: name-not-resolved
    object: '{network}'
    meaning: The label traefik.docker.network names a network that has another name in Docker.
    fix: Use the full name (project_network) or give the network a fixed name:.
    source: traefik/traefik pkg/provider/docker/config.go @fd5a576d
  - match: 'port is missing'
    class: listens-elsewhere
    meaning: The container exposes no port, so the service has no address.
    fix: Add the label traefik.http.services.<name>.loadbalancer.server.port.
    source: traefik/traefik pkg/provider/docker/config.go @fd5a576d
  - match: 'error while parsing rule {rule}'
    class: setting-invalid
    object: '{rule}'
    meaning: A rule is invalid, often because it uses the version 2 syntax with several names in one Host().
    fix: Write Host(`a`) || Host(`b`), with backticks.
    source: traefik/traefik pkg/muxer/http/mux.go @fd5a576d
  - match: 'middleware "{name}" does not exist'
    class: setting-invalid
    meaning: A router uses a middleware that Traefik has not found. This is harmless if it stops once all containers are up.
    fix: >-
      If the error continues, define the middleware: for @docker in the labels of a running container, for @file in
      Traefik's dynamic configuration file, and without a suffix in the same place as the router.
    source: traefik/traefik pkg/server/middleware/middlewares.go @fd5a576d
    examples:
      match:
        - 'traefik-1  | time="2026-01-05T10:00:00Z" level=error msg="middleware \"login@docker\" does not exist" entryPointName=web routerName=shop@file'
  - match: 'error opening listener: listen tcp {address}: bind: address already in use'
    class: port-taken
    meaning: The port is in use in this network namespace.
    fix: Stop the other server, or change the entry point.
    source: traefik/traefik pkg/server/server_entrypoint_tcp.go @fd5a576d
  - match: 'acme:error:rateLimited'
    class: limit-reached
    object: Let's Encrypt
    meaning: Too many certificates were asked for in a short time.
    fix: Wait until the time that the line names, keep the stored certificates in a volume, and test with the staging server.
    source: letsencrypt/boulder
  - match: 'Timeout during connect (likely firewall problem)'
    class: peer-unreachable
    object: '80'
    meaning: The certificate authority cannot reach this machine from outside.
    fix: Open ports 80 and 443 in the firewall and forward them in the router; the DNS name must point to this machine.
    source: letsencrypt/boulder
  - match: 'DNS problem: NXDOMAIN looking up'
    class: name-not-resolved
    object: DNS
    meaning: The domain does not exist in public DNS.
    fix: Create the DNS record for that name, then try again.
    source: letsencrypt/boulder
  - match: 'Invalid response from http'
    class: refused-by-policy
    object: /.well-known/acme-challenge
    meaning: Another server or a redirect answers in place of this one.
    fix: Check that the DNS name points to this machine and that port 80 arrives at this container.
    source: letsencrypt/boulder
  - match: 'error adding file watcher: no such file or directory'
    class: file-missing
    object: providers.file
    meaning: The file or folder of the file provider is not in the container, so its routes are missing.
    fix: Mount it, or correct providers.file.filename or providers.file.directory.
    source: output of Traefik 3.7.1
  - match: 'the service "{name}" does not exist'
    class: setting-invalid
    object: '{name}'
    meaning: A router names a service that its provider does not define; visitors see 404.
    fix: Define the service, or correct its name in the router.
    source: output of Traefik 3.7.1
  - match: 'Traefik can reject some encoded characters in the request path.'
    role: noise
    meaning: This is a notice about a default in newer versions.
  - match: 'Could not enable Watchdog'
    role: noise
    meaning: Only for systemd.
  - match: 'Error while Peeking first byte'
    role: noise
    meaning: A port probe opened a connection and closed it.
  - match: 'cannot be linked automatically with multiple Services'
    class: setting-missing
    meaning: The container defines several services, so Traefik cannot choose one for the router.
    fix: 'Add the label traefik.http.routers.NAME.service to each router of the container.'
    examples:
      match:
        - '2026-01-05T10:00:00Z ERR Router web cannot be linked automatically with multiple Services: ["web" "api"]'
  - match: 'Router defined multiple times with different configurations'
    class: setting-invalid
    meaning: Two containers use the same router name, so Traefik ignores both.
    fix: 'Give the router a different name in the labels of each service.'
    examples:
      match:
        - 'ERROR Router defined multiple times with different configurations'
  - match: 'error while adding rule {matcher}: unexpected number of parameters'
    class: setting-invalid
    object: '{matcher}'
    meaning: Since version 3, most matchers take one value, so this router is not served.
    fix: >-
      Write one matcher for each value, joined by ||, as in Host(`a`) || Host(`b`). Until then,
      core.defaultRuleSyntax=v2 keeps the old syntax.
    versions: ">=3"
    source: traefik/traefik docs/content/migrate/v2-to-v3-details.md @13999ce7; the wording is from its source code
    examples:
      match:
        - '2026-01-05T10:00:00Z ERR error="error while adding rule Host: unexpected number of parameters; got 2, expected one of [1]" entryPointName=web routerName=shop@docker'
  - match: 'HTTP3 is not an experimental feature in v3'
    class: setting-invalid
    object: experimental.http3
    meaning: Traefik 3 does not start with the option experimental.http3.
    fix: Remove experimental.http3, and keep the option http3 of the entry point.
    versions: ">=3"
    source: traefik/traefik docs/content/migrate/v2-to-v3-details.md @13999ce7; the wording is from its source code
    examples:
      match:
        - '2026-01-05T10:00:00Z ERR HTTP3 is not an experimental feature in v3 and the associated enablement has been removed.'
  - match: '{backend:word} Tracing backend has been removed in v3'
    class: setting-invalid
    meaning: Traefik 3 sends traces only with OpenTelemetry, and does not start with the options of another backend.
    fix: Remove the tracing options of {backend}, and send the traces to an OTLP endpoint instead.
    versions: ">=3"
    source: traefik/traefik docs/content/migrate/v2-to-v3-details.md @13999ce7; the wording is from its source code
    examples:
      match:
        - '2026-01-05T10:00:00Z ERR Jaeger Tracing backend has been removed in v3, please remove all Jaeger-related Tracing static configuration for Traefik to start.'
  - match: '`tls.CAOptional` option has been removed in v3'
    class: setting-invalid
    object: tls.caOptional
    meaning: Traefik 3 does not start with the option tls.caOptional of a provider.
    fix: Remove tls.caOptional from the static configuration, and keep the other tls options.
    versions: ">=3"
    source: traefik/traefik docs/content/migrate/v2-to-v3-details.md @13999ce7; the wording is from its source code
    examples:
      match:
        - '2026-01-05T10:00:00Z ERR HTTP provider `tls.CAOptional` option has been removed in v3, as TLS client authentication is a server side option'
  - match: 'provider `namespace` option has been removed'
    class: setting-invalid
    object: namespace
    meaning: Traefik 3 does not start with the option namespace of Consul or Nomad.
    fix: Rename the option to namespaces, which takes a list.
    versions: ">=3"
    source: traefik/traefik docs/content/migrate/v2-to-v3-details.md @13999ce7; the wording is from its source code
    examples:
      match:
        - '2026-01-05T10:00:00Z ERR Nomad provider `namespace` option has been removed, please use the `namespaces` option instead.'
  - match: 'Pilot configuration has been removed in v3'
    class: setting-invalid
    object: pilot
    meaning: Traefik 3 does not start with the options of Pilot, a service that has ended.
    fix: Remove every pilot option, such as --pilot.token, from the command and the static configuration.
    versions: ">=3"
    source: traefik/traefik docs/content/migrate/v2-to-v3-details.md @13999ce7; the wording is from its source code
    examples:
      match:
        - '2026-01-05T10:00:00Z ERR Pilot configuration has been removed in v3, please remove all Pilot-related install configuration for Traefik to start.'
  - match: 'acme: error presenting token: {}unexpected authZone'
    class: setting-invalid
    object: LEGO_DISABLE_CNAME_SUPPORT
    meaning: The DNS challenge ended in an unexpected zone, possibly because it followed a CNAME record.
    fix: Unless you delegate _acme-challenge with a CNAME record on purpose, set LEGO_DISABLE_CNAME_SUPPORT=true.
    source: traefik/traefik docs/content/getting-started/faq.md @fd5a576d
    examples:
      match:
        - 'level=error msg="Error renewing certificate from LE: {example.com [*.example.com]}" providerName=letsencrypt.acme error="error: one or more domains had a problem:\n[example.com] acme: error presenting token: gandiv5: unexpected authZone example.com. for fqdn example.com."'
  - match: 'set tcp {}: setsockopt: operation not supported'
    class: program-bug
    meaning: Traefik 3.4.2 to 3.4.4 use Multipath TCP, which fails on some hosts.
    fix: Update Traefik to 3.4.5 or later, and do not turn on multipathtcp in GODEBUG.
    versions: ">=3.4.2"
    source: traefik/traefik docs/content/migrate/v3.md @fd5a576d
    examples:
      match:
        - '2026-01-05T10:00:00Z ERR error="set tcp 172.18.0.2:443->172.18.0.1:51234: setsockopt: operation not supported" entryPointName=websecure'
