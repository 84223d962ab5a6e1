product: oauth2-proxy
images: [quay.io/oauth2-proxy/oauth2-proxy, bitnami/oauth2-proxy]
repository: https://github.com/oauth2-proxy/oauth2-proxy
rules:
  - match: 'OAuthProxy configured for'
    role: ready
  - match: 'cookie_secret must be 16, 24, or 32 bytes'
    class: setting-invalid
    object: OAUTH2_PROXY_COOKIE_SECRET
    meaning: The secret for the cookies has the wrong length.
    fix: 'Generate one: `openssl rand -base64 32 | tr -- "+/" "-_"`'
    source: oauth2-proxy/oauth2-proxy pkg/validation @14af2951
    examples:
      match:
        - |
          oauth2-proxy-1  | cookie_secret must be 16, 24, or 32 bytes to create an AES cipher, but is 8 bytes
          oauth2-proxy-1 exited with code 1
  - match: 'missing setting: cookie-secret'
    class: setting-missing
    object: OAUTH2_PROXY_COOKIE_SECRET
    meaning: The secret for the cookies is missing.
    fix: 'Generate one: `openssl rand -base64 32 | tr -- "+/" "-_"`'
    source: oauth2-proxy/oauth2-proxy pkg/validation @14af2951
    examples:
      match:
        - |
          oauth2-proxy-1  | missing setting: cookie-secret
          oauth2-proxy-1 exited with code 1
  - match: 'provider missing setting: client-id'
    class: setting-missing
    object: OAUTH2_PROXY_CLIENT_ID
    meaning: The id from the login provider is missing.
    fix: Set OAUTH2_PROXY_CLIENT_ID.
    source: oauth2-proxy/oauth2-proxy pkg/validation @14af2951
  - match: 'missing setting: client-secret or client-secret-file'
    class: setting-missing
    object: OAUTH2_PROXY_CLIENT_SECRET
    meaning: The secret from the login provider is missing.
    fix: Set OAUTH2_PROXY_CLIENT_SECRET.
    source: oauth2-proxy/oauth2-proxy pkg/validation @14af2951
  - match: 'missing setting for email validation'
    class: setting-missing
    object: OAUTH2_PROXY_EMAIL_DOMAINS
    meaning: No setting says who may log in.
    fix: Set OAUTH2_PROXY_EMAIL_DOMAINS to your domain. * admits every account of the provider.
    source: oauth2-proxy/oauth2-proxy pkg/validation @14af2951
