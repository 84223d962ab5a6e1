title: The collection has no vectorizer
explanation:
  - when: &ignored [weaviate/startup/default-vectorizer-ignored, compose/weaviate/default-vectorizer-ignored]
    text: From 1.40 on, Weaviate ignores DEFAULT_VECTORIZER_MODULE, so a new collection must name its vectorizer.
  - text: >-
      nearText and hybrid search need a module that turns the text into a vector. A collection gets it
      when it is created.
  - versions: '<1.40.0'
    unless: *ignored
    text: DEFAULT_VECTORIZER_MODULE applies only to new collections.
class: setting-missing
applies-to: weaviate
evidence:
  - {finding: weaviate/request/no-vectorizer, decisive: true}
  - {finding: weaviate/module/vectorizer-not-configured, decisive: true}
  - {finding: weaviate/api/no-vectorizer, decisive: true}
  - {finding: weaviate/request/near-text-unknown, decisive: true}
requires:
  - weaviate/request/near-text-unknown
  - weaviate/api/no-vectorizer
  - weaviate/request/no-vectorizer
  - weaviate/module/vectorizer-not-configured
refuted-by:
  - finding: weaviate/api/module-not-loaded
    because: the schema names a module that the node has not loaded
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
        See whether /v1/schema names a vectorizer for the collection. If it does, only add that
        module to ENABLE_MODULES
      when: [weaviate/request/near-text-unknown]
      unless: [weaviate/api/no-vectorizer]
    - do: >-
        Name the vectorizer in the definition, since Weaviate ignores DEFAULT_VECTORIZER_MODULE from
        1.40 on. Then create a new collection, and import the objects into it
      when: *ignored
    - unless: *ignored
      do: >-
        Change the client to compute the vector of the query with the model of the stored vectors,
        or create a collection with a vectorizer and import the objects into it
source: see the sources of its signatures and checks
