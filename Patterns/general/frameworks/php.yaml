# Laravel, which many PHP applications are built on.
rules:
  - match:
      - 'Unsupported cipher or incorrect key length'
      - 'The only supported ciphers are AES-128-CBC and AES-256-CBC'
    class: setting-invalid
    title: APP_KEY has the wrong length
    meaning: 'Laravel needs a key of the cipher''s length; often its prefix base64: is missing.'
    fix: >-
      Copy the whole key into APP_KEY, with its prefix base64:. If the application has data, keep its old key, which
      decrypts it.
    examples:
      match:
        - 'RuntimeException: Unsupported cipher or incorrect key length. Supported ciphers are: aes-128-cbc, aes-256-cbc.'

  - match: 'The MAC is invalid'
    class: setting-invalid
    title: APP_KEY differs from the key that encrypted the data
    fix: Put the old APP_KEY back.
    examples:
      match:
        - 'Illuminate\Contracts\Encryption\DecryptException: The MAC is invalid.'
