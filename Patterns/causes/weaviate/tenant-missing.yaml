title: The requested tenant does not exist
explanation: >-
  Tenants must be created before their first use, unless the collection has autoTenantCreation.
  Their names are case-sensitive.
class: database-not-prepared
applies-to: weaviate
evidence:
  - {finding: weaviate/request/tenant-unknown, decisive: true}
  - {finding: weaviate/tenants/not-found, decisive: true}
requires:
  - weaviate/request/tenant-unknown
  - weaviate/tenants/not-found
refuted-by:
  - finding: weaviate/api/several-leaders
    because: the nodes are separate clusters, each with its own collections
  - finding: weaviate/api/schema-differs
    because: other nodes have the collection
  - finding: weaviate/api/no-leader
    because: without a leader the schema cannot be read
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Create the tenant
  steps:
    - do: >-
        Create the tenant or correct its name, or set autoTenantCreation in the multiTenancyConfig
        of the collection
source: see the sources of its signatures and checks
