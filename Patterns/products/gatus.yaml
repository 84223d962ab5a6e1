product: gatus
images: [twinproduction/gatus, ghcr.io/twin/gatus]
repository: https://github.com/TwiN/gatus
data:
  - {path: /data, note: 'only with storage: type: sqlite'}
rules:
  - match: '[controller.Handle] Listening on'
    role: ready
  - match: 'panic: configuration file not found'
    class: file-missing
    object: config.yaml
    meaning: There is no configuration in the container.
    fix: Mount it where the program looks for it; Gatus reads /config/config.yaml.
    source: TwiN/gatus config/config.go @08c46354
  - match: 'configuration should contain at least one endpoint or suite'
    class: setting-missing
    object: endpoints
    meaning: There is nothing to monitor.
    fix: 'Add one entry below endpoints:.'
    source: TwiN/gatus config/config.go @08c46354
  - match: 'name and group combination must be unique'
    class: setting-invalid
    object: endpoints
    meaning: Two endpoints have the same name and group.
    fix: Rename one.
    source: TwiN/gatus config/config.go @08c46354
  - match: 'invalid endpoint {name}: {cause}'
    class: setting-invalid
    object: '{name}'
    meaning: 'The endpoint {name} has a wrong or missing field.'
    fix: Correct what the rest of the line says.
    source: TwiN/gatus config/config.go @08c46354
  - match: 'invalid security configuration'
    class: setting-invalid
    object: security
    meaning: The user, password or authentication provider settings are incomplete.
    fix: Set username and the password as a base64-encoded bcrypt hash, as the manual shows.
    source: TwiN/gatus config/config.go @08c46354
    examples:
      match:
        - |
          gatus-1  | invalid security configuration
          gatus-1 exited with code 1
  - match: 'error reading configuration from directory {path}: {cause}'
    class: path-not-permitted
    object: '{path}'
    meaning: The configuration cannot be read.
    fix: "Correct what the rest of the line reports: invalid YAML in a file, or missing read permission for the container's user."
    source: TwiN/gatus config/config.go @08c46354
    examples:
      match:
        - |
          gatus-1  | error reading configuration from directory /config: permission denied
          gatus-1 exited with code 1
  - match: 'GATUS_CONFIG_FILE is deprecated. Please use'
    role: noise
    meaning: The old name still works.
