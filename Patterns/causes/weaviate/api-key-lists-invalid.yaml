title: The API keys and users do not match up
explanation: >-
  With AUTHENTICATION_APIKEY_ENABLED, Weaviate exits at startup unless it has valid lists of keys
  and users. AUTHENTICATION_APIKEY_USERS needs one user for all of
  AUTHENTICATION_APIKEY_ALLOWED_KEYS, or one for each key. No entry may be empty.
class: setting-missing
applies-to: weaviate
evidence:
  - {finding: weaviate/auth/keys-invalid, decisive: true}
  - {finding: compose/weaviate/for-error/key-lists, counts: 2}
  - {finding: compose/weaviate/api-keys-malformed, counts: 2}
requires:
  - weaviate/auth/keys-invalid
leads-to:
  - weaviate/node-down
  - docker/dependency-down
  - app/unhandled-error
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/startup/*
  - a-stopped-service
remedy:
  title: Complete the lists of keys and users
  apply-fixes-of:
    - compose/weaviate/for-error/key-lists
    - compose/weaviate/api-keys-malformed
  steps:
    - do: Complete the lists of keys and users
      set: {}
      otherwise:
        - do: >-
            Set AUTHENTICATION_APIKEY_ALLOWED_KEYS to distinct keys, and AUTHENTICATION_APIKEY_USERS
            to one name or one name for each key
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/key-lists
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: see the sources of its signatures and checks
