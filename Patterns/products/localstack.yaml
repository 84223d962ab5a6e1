product: localstack
images: [localstack/localstack, localstack/localstack-pro]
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
