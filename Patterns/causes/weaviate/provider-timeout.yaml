title: A module's provider responds too slowly
explanation: >-
  The node stops waiting for the model after MODULES_CLIENT_TIMEOUT, 50 seconds by default. A local
  model without a GPU is often slower than that. A firewall that drops the connection looks the
  same.
class: peer-unreachable
applies-to: weaviate
evidence:
  - {finding: weaviate/request/provider-timeout, decisive: true}
  - {finding: compose/weaviate/for-error/module-timeout, counts: 2}
  - {finding: weaviate/api/module-endpoint, counts: 0}
requires:
  - weaviate/request/provider-timeout
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/module/*
afterwards: Objects that were rejected during the fault are not stored. Import them again.
remedy:
  title: Raise MODULES_CLIENT_TIMEOUT
  apply-fixes-of:
    - compose/weaviate/for-error/module-timeout
  steps:
    - do: Raise MODULES_CLIENT_TIMEOUT
      set: {}
      otherwise:
        - do: >-
            Raise MODULES_CLIENT_TIMEOUT on Weaviate and the timeout of the client, or send smaller
            batches
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/module-timeout
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: see the sources of its signatures and checks
