title: A module's provider refuses the API key
explanation: >-
  Weaviate passes on the provider's error: the key is wrong, revoked, or for another endpoint. A key
  in a request header takes priority over the one in the node's environment.
class: wrong-credentials
applies-to: weaviate
evidence:
  - {finding: weaviate/request/provider-unauthorized, decisive: true}
  - {finding: compose/weaviate/for-error/provider-key-refused, counts: 2}
requires:
  - weaviate/request/provider-unauthorized
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/module/*
afterwards: Objects that were rejected during the fault are not stored. Import them again.
remedy:
  title: Replace the provider's key
  apply-fixes-of:
    - compose/weaviate/for-error/provider-key-refused
  steps:
    - do: Replace the provider's key
      set: {}
      otherwise:
        - do: >-
            Put a valid key of the provider into the variable of Weaviate that ends in _APIKEY, or
            into the client's request header
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/provider-key-refused
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: see the sources of its signatures and checks
