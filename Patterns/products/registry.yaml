product: registry
images: [registry, distribution/distribution, docker.io/library/registry]
repository: https://github.com/distribution/distribution
data:
  - {path: /var/lib/registry}
rules:
  - match: 'configuration error: {cause}'
    class: setting-invalid
    meaning: The configuration is missing or has an error; 3.0 uses a different path from 2.8.
    fix: Mount it at /etc/distribution/config.yml for 3, /etc/docker/registry/config.yml for 2.
    source: distribution/distribution registry/registry.go @0d6b721d
  - match: 'must provide exactly one storage type. Provided:'
    class: setting-invalid
    object: storage
    meaning: Two storage types are configured, often one in a variable and one in the file.
    fix: Keep one; REGISTRY_STORAGE replaces the section.
    source: distribution/distribution configuration/configuration.go @0d6b721d
  - match: 'filesystem: mkdir {path}: permission denied'
    class: path-not-permitted
    object: /var/lib/registry
    meaning: Images cannot be stored; clients see an unknown error.
    fix: Check that the user of the container may write to {path}.
    source: tailscale/go src/syscall/zerrors_linux_amd64.go @32975027
  - match: 'The operation is unsupported.'
    class: refused-by-policy
    object: REGISTRY_STORAGE_DELETE_ENABLED
    meaning: Deletion is disabled.
    fix: If a client tried to delete and should be able to, set REGISTRY_STORAGE_DELETE_ENABLED=true.
    source: distribution/distribution registry/api/errcode/register.go @0d6b721d
  - match: 'http: server gave HTTP response to HTTPS client'
    class: protocol-mismatch
    object: https
    meaning: The Docker engine requires TLS for every registry except localhost.
    fix: 'Give the registry a certificate with REGISTRY_HTTP_TLS_CERTIFICATE and REGISTRY_HTTP_TLS_KEY.'
    source: tailscale/go src/net/http/client.go @32975027
    examples:
      match:
        - |
          registry-1  | ERROR http: server gave HTTP response to HTTPS client
          registry-1 exited with code 1
  - match: 'tls: failed to find any PEM data in certificate input'
    class: tls
    meaning: The certificate file is empty or in the wrong format.
    fix: Mount a PEM file with the whole chain.
    source: tailscale/go src/crypto/tls/tls.go @32975027
  - match: 'listen tcp {address}: bind: address already in use'
    class: port-taken
    object: '5000'
    meaning: The port is in use; on macOS by AirPlay.
    fix: Publish another port.
    source: tailscale/go src/syscall/zerrors_linux_amd64.go @32975027
  - match: 'No HTTP secret provided - generated random secret.'
    role: noise
    meaning: Only matters with more than one registry behind a load balancer.
  - match: 'redis not configured'
    role: noise
    meaning: Normal.
  - match: 'error authorizing context: basic authentication challenge for realm {}: invalid authorization credential'
    role: noise
    meaning: Each docker login begins with a request without a password.
