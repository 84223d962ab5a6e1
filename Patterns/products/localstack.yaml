product: localstack
images: [localstack/localstack, localstack/localstack-pro]
repository: https://github.com/localstack/localstack
data:
  - {path: /var/lib/localstack}
rules:
  - match: 'Ready.'
    role: ready
  - match: 'License activation failed'
    class: wrong-credentials
    object: LOCALSTACK_AUTH_TOKEN
    meaning: This version requires an account token.
    fix: Set LOCALSTACK_AUTH_TOKEN, or use an older tag of localstack/localstack.
    source: seen in public reports
