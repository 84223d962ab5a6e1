title: The collection lacks an index for a query
explanation: >-
  Filters and keyword search need indexFilterable or indexSearchable of the property. Filters on
  null, length and timestamps need their option in invertedIndexConfig. These are set when the
  collection is created.
class: database-not-prepared
applies-to: weaviate
evidence:
  - {finding: weaviate/request/index-missing, decisive: true}
requires:
  - weaviate/request/index-missing
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Create the collection with the index that the error names
  danger: >-
    Deleting a collection deletes its objects. Create the new one under another name, and delete the
    old one only after the import.
  steps:
    - do: >-
        Create a collection with that index option and import the objects into it, or remove the
        filter from the query
source: see the sources of its signatures and checks
