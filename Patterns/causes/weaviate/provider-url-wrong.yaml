title: A module's baseURL or model is wrong
explanation:
  - text: >-
      The provider responds with 404. URL and model are settings of the collection, not of the
      container.
  - when:
      - weaviate/api/base-url-has-path
    text: >-
      Weaviate appends /v1 and the operation to baseURL, so a baseURL that ends in /v1 requests
      /v1/v1.
class: setting-invalid
applies-to: weaviate
evidence:
  - {finding: weaviate/request/provider-path-unknown, decisive: true}
  - {finding: weaviate/api/base-url-has-path, counts: 0}
  - {finding: weaviate/api/module-endpoint, counts: 0}
requires:
  - weaviate/request/provider-path-unknown
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/module/*
remedy:
  title: Correct the baseURL or the model in the collection's module settings
  danger: >-
    Deleting a collection deletes its objects. Create the new one under another name, and delete the
    old one only after the import.
  steps:
    - do: >-
        Remove /v1 from the end of baseURL where the client creates
        {weaviate/api/base-url-has-path:collection}
      otherwise:
        - do: >-
            Check baseURL, which must not end in /v1, and the name of the model or deployment where
            the client creates the collection
    - do: >-
        Create a collection with the corrected setting and import the objects into it. Until then a
        request header, such as X-OpenAI-BaseURL, can override the URL of most providers
source: see the sources of its signatures and checks
