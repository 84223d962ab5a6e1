title: Client and collection disagree on tenants
explanation: >-
  Every request to a multi-tenant collection needs a tenant, and no other request may have one. The
  mode is fixed when the collection is created.
class: setting-invalid
applies-to: weaviate
evidence:
  - {finding: weaviate/request/tenant-mismatch, decisive: true}
requires:
  - weaviate/request/tenant-mismatch
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Send a tenant for multi-tenant collections only
  steps:
    - do: Add the tenant to the client's requests or remove it, as the error says
source: see the sources of its signatures and checks
