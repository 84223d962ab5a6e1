title: The collection has no vectorizer
explanation: >-
  nearText and hybrid search need a module that turns the text into a vector. A collection gets it
  when it is created; DEFAULT_VECTORIZER_MODULE applies only to new collections.
class: setting-missing
applies-to: weaviate
evidence:
  - {finding: weaviate/request/no-vectorizer, decisive: true}
  - {finding: weaviate/module/vectorizer-not-configured, decisive: true}
  - {finding: weaviate/api/no-vectorizer, decisive: true}
  - {finding: weaviate/request/module-not-enabled, counts: 0}
requires:
  - weaviate/api/no-vectorizer
  - weaviate/request/no-vectorizer
  - weaviate/module/vectorizer-not-configured
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Send a vector with the query, or use a collection with a vectorizer
  danger: >-
    Deleting a collection deletes its objects. Create the new one under another name, and delete the
    old one only after the import.
  steps:
    - do: >-
        Let the client compute the vector of the query with the model of the stored vectors, or
        create a collection with a vectorizer and import the objects into it
source: see the sources of its signatures and checks
