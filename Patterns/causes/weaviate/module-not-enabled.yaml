title: A required module is not in ENABLE_MODULES
explanation: >-
  Weaviate loads modules only at startup. Without its module a collection cannot be created, written
  or searched by text. Stored objects are not affected.
class: module-missing
applies-to: weaviate
evidence:
  - {finding: weaviate/request/module-not-enabled, decisive: true}
  - {finding: compose/weaviate/for-error/module-off, counts: 2}
  - {finding: weaviate/api/module-not-loaded, decisive: true}
  - {finding: weaviate/request/near-text-unknown, counts: 0}
requires:
  - weaviate/request/module-not-enabled
  - weaviate/api/module-not-loaded
leads-to: [weaviate/collection-without-vectorizer]
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/module/*
remedy:
  title: Add the module to ENABLE_MODULES
  apply-fixes-of:
    - compose/weaviate/for-error/module-off
  steps:
    - do: Add the module to ENABLE_MODULES
      set: {}
      otherwise:
        - do: >-
            Add the module to ENABLE_MODULES of Weaviate. A module with its own inference service
            also needs that service's address. A collection that was created without a vectorizer
            has no nearText with any module
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/module-off
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
    - do: >-
        A module that calls a provider also needs its API key. If the client should use a module that is
        enabled already, name that one in its collection instead
      optional: true
source: see the sources of its signatures and checks
