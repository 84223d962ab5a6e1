title: A module has no API key for its provider
explanation:
  - text: >-
      The node calls the provider itself, so the key must be in the node's environment or in a
      header of each request. A variable in .env or in the application's container does not reach
      it.
  - when:
      - weaviate/module/api-key-missing
    text: The header is {weaviate/module/api-key-missing:header}.
class: setting-missing
applies-to: weaviate
evidence:
  - {finding: weaviate/module/api-key-missing, decisive: true}
  - {finding: compose/weaviate/for-error/provider-key, counts: 2}
requires:
  - weaviate/module/api-key-missing
refuted-by:
  - finding: compose/weaviate/for-error/azure-key
    because: the only key is for Azure, and the collection calls OpenAI
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/module/*
afterwards: Objects that were rejected during the fault are not stored. Import them again.
remedy:
  title: Pass the provider's key to Weaviate
  apply-fixes-of:
    - compose/weaviate/for-error/provider-key
  steps:
    - do: Pass the provider's key to Weaviate
      set: {}
      otherwise:
        - do: >-
            Set the variable that the error names in the environment of Weaviate, or make the client
            send the header that it names
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/provider-key
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: see the sources of its signatures and checks
