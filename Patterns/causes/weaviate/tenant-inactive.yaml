title: The requested tenant is not active
explanation: >-
  An inactive or offloaded tenant keeps its data. It cannot be read or written until it is
  activated.
class: database-not-prepared
applies-to: weaviate
evidence:
  - {finding: weaviate/request/tenant-inactive, decisive: true}
  - {finding: weaviate/tenants/not-active, decisive: true}
requires:
  - weaviate/request/tenant-inactive
  - weaviate/tenants/not-active
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Activate the tenant
  steps:
    - do: >-
        Set the tenant to ACTIVE, or set autoTenantActivation in the multiTenancyConfig of the
        collection
source: see the sources of its signatures and checks
