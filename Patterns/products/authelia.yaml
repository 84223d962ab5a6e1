product: authelia
images: [authelia/authelia, ghcr.io/authelia/authelia]
repository: https://github.com/authelia/authelia
data:
  - {path: /config, note: uid from PUID}
rules:
  - match: "storage: option 'encryption_key' is required"
    class: setting-missing
    object: storage.encryption_key
    meaning: The key for stored secrets is missing.
    fix: >-
      If Authelia has data, set AUTHELIA_STORAGE_ENCRYPTION_KEY to the old key, which decrypts it. For a new
      installation, choose 20 characters or more, and never change them.
    source: authelia/authelia internal/configuration/validator/const.go @23572030
    examples:
      match:
        - |
          authelia-1  | storage: option 'encryption_key' is required
          authelia-1 exited with code 1
  - match: "storage: configuration for a 'local', 'mysql' or 'postgres' database must be provided"
    class: setting-missing
    object: storage
    meaning: No database is configured.
    fix: Add one of the three.
    source: authelia/authelia internal/configuration/validator/const.go @23572030
  - match: "session: option 'secret' is required when using the '{provider}' provider"
    class: setting-missing
    object: session.secret
    meaning: Sessions in Redis need a secret.
    fix: Set AUTHELIA_SESSION_SECRET.
    source: authelia/authelia internal/configuration/validator/const.go @23572030
  - match: "authentication_backend: you must ensure either the 'file' or 'ldap' authentication backend is configured"
    class: setting-missing
    object: authentication_backend
    meaning: No authentication backend is configured.
    fix: Add a file or ldap section under authentication_backend in configuration.yml.
    source: authelia/authelia internal/configuration/validator/const.go @23572030
    examples:
      match:
        - |
          authelia-1  | authentication_backend: you must ensure either the 'file' or 'ldap' authentication backend is configured
          authelia-1 exited with code 1
  - match: "notifier: you must ensure either the 'smtp' or 'filesystem' notifier is configured"
    class: setting-missing
    object: notifier
    meaning: No notifier is configured.
    fix: Add one; filesystem is enough for a test.
    source: authelia/authelia internal/configuration/validator/const.go @23572030
  - match: "session: domain config {}: option 'domain' is not a valid cookie domain: must have at least a single period or be an ip address"
    class: setting-invalid
    object: session.cookies
    meaning: The domain is a single word such as localhost.
    fix: Use a name with a dot.
    source: authelia/authelia internal/configuration/validator/const.go @23572030
  - match: "access_control: 'default_policy' option '{value}' is invalid: when no rules are specified it must be 'two_factor' or 'one_factor'"
    class: setting-invalid
    object: access_control
    meaning: No access rules are configured, so the default policy would decide every request.
    fix: Add rules below access_control. A default of one_factor or two_factor instead admits every user who can log in.
    source: authelia/authelia internal/configuration/validator/const.go @23572030
  - match: 'One or more providers had fatal failures performing startup checks'
    class: connection-refused
    meaning: The startup check of the database, user file or mail server failed; the error field says which.
    fix: Repair the provider that the line names.
    source: authelia/authelia internal/commands/root.go @23572030
  - match: 'the configured encryption key does not appear to be valid for this database'
    class: wrong-credentials
    object: storage.encryption_key
    meaning: The key differs from the one at the first start.
    fix: Put the old key back.
    source: authelia/authelia internal/storage/errors.go @23572030
  - match: 'access_control: no rules have been specified so the'
    role: noise
    meaning: A warning; the default policy applies to all requests.
  - match: "session: option 'domain' is deprecated in v4.38.0"
    role: noise
    meaning: The old form still works.
