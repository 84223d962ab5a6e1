title: The collection has no such property
explanation: >-
  A query can name only properties of the schema. With AUTOSCHEMA_ENABLED off, the same holds for
  writes.
class: database-not-prepared
applies-to: weaviate
evidence:
  - {finding: weaviate/request/property-unknown, decisive: true}
requires:
  - weaviate/request/property-unknown
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Add the property, or correct its name
  steps:
    - do: >-
        Add the property to the collection, which keeps its objects, or correct the name in the
        client
source: see the sources of its signatures and checks
