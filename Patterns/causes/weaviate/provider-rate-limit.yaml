title: A module hit its provider's rate limit
explanation: >-
  The provider responds with 429: the account has reached its rate limit or has no quota left.
  Objects that needed a vector were not stored.
class: limit-reached
applies-to: weaviate
evidence:
  - {finding: weaviate/request/provider-rate-limit, decisive: true}
requires:
  - weaviate/request/provider-rate-limit
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/module/*
afterwards: Objects that were rejected during the fault are not stored. Import them again.
remedy:
  title: Import more slowly, or raise the account's quota
  steps:
    - do: Check quota and billing of the provider's account
    - do: >-
        Lower the rate of the import, for example with the client's rate-limited batching, and send
        the failed objects again
source: see the sources of its signatures and checks
