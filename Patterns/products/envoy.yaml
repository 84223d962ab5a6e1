product: envoy
images: [envoyproxy/envoy, envoyproxy/envoy-alpine]
repository: https://github.com/envoyproxy/envoy
rules:
  - match: 'all dependencies initialized. starting workers'
    role: ready
  - match: "error initializing configuration '{file}': {cause}"
    class: setting-invalid
    object: '{file}'
    meaning: The configuration is not accepted; the rest of the line says why.
    fix: 'Test a change before the restart: `docker compose -f {compose-file} run --rm {service} envoy --mode validate -c /etc/envoy/envoy.yaml`'
    source: seen in public reports
