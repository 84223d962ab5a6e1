product: tempo
images: [grafana/tempo]
repository: https://github.com/grafana/tempo
data:
  - {path: /var/tempo}
rules:
  - match: 'Tempo started'
    role: ready
  - match: 'failed parsing config: {cause}'
    class: setting-invalid
    object: tempo.yaml
    meaning: The configuration is not accepted; the rest of the line names the option.
    fix: Correct that option; many moved between versions.
    source: grafana/tempo cmd/tempo/main.go @ad33aa8f
  - match: 'mkdir {path}: permission denied'
    class: path-not-permitted
    object: '{path}'
    meaning: The data folder belongs to another user.
    fix: Mount the data at /var/tempo and keep the storage paths below it. For a host folder, or a volume that an older image wrote as root, change the owner to uid 10001.
    source: golang/go; grafana/tempo cmd/tempo/Dockerfile
    examples:
      match:
        - |
          tempo-1  | mkdir /var/tempo/blocks: permission denied
          tempo-1 exited with code 1
