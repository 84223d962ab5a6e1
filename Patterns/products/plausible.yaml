product: plausible
images: [ghcr.io/plausible/community-edition, plausible/analytics]
repository: https://github.com/plausible/analytics
rules:
  - match: 'Running PlausibleWeb.Endpoint with'
    role: ready
  - match: 'BASE_URL configuration option is required.'
    class: setting-missing
    object: BASE_URL
    meaning: The public address is missing.
    fix: Set BASE_URL with its scheme.
    source: plausible/analytics config/runtime.exs @0054c9fc9661
  - match: 'BASE_URL must start with `http` or `https`.'
    class: setting-invalid
    object: BASE_URL
    meaning: The scheme is missing.
    fix: Write https://name.
    source: plausible/analytics config/runtime.exs @0054c9fc9661
  - match: 'SECRET_KEY_BASE configuration option is required.'
    class: setting-missing
    object: SECRET_KEY_BASE
    meaning: The secret is missing.
    fix: Generate one with openssl rand -base64 48.
    source: plausible/analytics config/runtime.exs @0054c9fc9661
    examples:
      match:
        - |
          plausible-1  | SECRET_KEY_BASE configuration option is required.
          plausible-1 exited with code 1
  - match: 'SECRET_KEY_BASE must be at least 64 bytes long.'
    class: setting-invalid
    object: SECRET_KEY_BASE
    meaning: The secret is too short.
    fix: Generate a secret of 64 characters.
    versions: "=1"
    source: plausible/analytics config/runtime.exs @0054c9fc9661
    examples:
      match:
        - |
          plausible-1  | SECRET_KEY_BASE must be at least 64 bytes long.
          plausible-1 exited with code 1
  - match: 'Unknown mailer_adapter; expected SMTPAdapter or PostmarkAdapter'
    class: setting-invalid
    object: MAILER_ADAPTER
    meaning: The mail adapter is unknown.
    fix: Correct MAILER_ADAPTER.
    source: plausible/analytics config/runtime.exs @0054c9fc9661
