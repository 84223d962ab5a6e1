product: nginx-unit
images: [unit, nginx/unit]
repository: https://github.com/nginx/unit
data:
  - {path: /var/lib/unit, note: 'the configuration in use'}
rules:
  - match: "docker-entrypoint.sh: Error: HTTP response status code is '{status}'"
    class: setting-invalid
    object: '/docker-entrypoint.d'
    meaning: Unit refused an initial configuration file; the next lines say why.
    fix: Correct the JSON file that was applied last.
    source: nginx/unit pkg/docker/docker-entrypoint.sh @ad736f9f
  - match: '/var/lib/unit/ is not empty, skipping initial configuration...'
    role: noise
    meaning: The configuration from the first start remains in effect.
