title: A client sends a key, but API keys are off
explanation: >-
  Weaviate refuses a request with a key unless AUTHENTICATION_APIKEY_ENABLED or OIDC is on, even if
  anonymous access is allowed. The error mentions OIDC because Weaviate treats the key as an OIDC
  token.
class: setting-missing
applies-to: weaviate
evidence:
  - {finding: weaviate/auth/credentials-not-expected, decisive: true}
  - {finding: compose/weaviate/for-error/keys-off, counts: 2}
requires:
  - weaviate/auth/credentials-not-expected
refuted-by:
  - finding: compose/weaviate/for-error/config-file
    because: a mounted file has the settings of the login, and the node does not read it
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Enable API keys on Weaviate, with the client's key
  danger: This does not turn anonymous access off. Do that once all clients send a key.
  apply-fixes-of:
    - compose/weaviate/for-error/keys-off
  steps:
    - do: Enable API keys on Weaviate, with the client's key
      set: {}
      otherwise:
        - do: >-
            Set AUTHENTICATION_APIKEY_ENABLED, AUTHENTICATION_APIKEY_ALLOWED_KEYS and
            AUTHENTICATION_APIKEY_USERS on Weaviate, or remove the key from the client
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/keys-off
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: see the sources of its signatures and checks
