product: localstack
images: [localstack/localstack, localstack/localstack-pro]
ready:
  - 'Ready.'
refuses:
  - says: 'License activation failed'
    class: wrong-credentials
    object: LOCALSTACK_AUTH_TOKEN
    means: This version wants a token of an account.
    fix: Set LOCALSTACK_AUTH_TOKEN, or use an older tag of localstack/localstack.
    source: seen in public reports
data:
  - {path: /var/lib/localstack}
