title: Nothing listens at a module's endpoint
explanation:
  - text: >-
      The node makes this connection, so the address must be right from inside the node's container.
  - when:
      - weaviate/api/module-on-localhost
    text: >-
      The {weaviate/api/module-on-localhost:object} of {weaviate/api/module-on-localhost:collection}
      is {weaviate/api/module-on-localhost:url}, which is that container itself.
class: connection-refused
applies-to: weaviate
evidence:
  - {finding: weaviate/request/provider-refuses, decisive: true}
  - {finding: weaviate/api/module-on-localhost, counts: 0}
  - {finding: weaviate/api/module-endpoint, counts: 0}
  - {finding: compose/weaviate/for-error/module-host, counts: 2}
requires:
  - weaviate/request/provider-refuses
leads-to:
  - app/connects-to-localhost
  - app/localhost-not-as-set
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
  - weaviate/module/*
afterwards: Objects that were rejected during the fault are not stored. Import them again.
remedy:
  title: Point the module at the service's name and container port
  danger: >-
    Deleting a collection deletes its objects. Create the new one under another name, and delete the
    old one only after the import.
  steps:
    - do: >-
        Where the client creates {weaviate/api/module-on-localhost:collection}, set
        {weaviate/api/module-on-localhost:object} of {weaviate/api/module-on-localhost:module} to
        {compose/weaviate/for-error/module-host:url}
      otherwise:
        - do: >-
            Where the client creates {weaviate/api/module-on-localhost:collection}, set
            {weaviate/api/module-on-localhost:object} to a URL with the name of the service, or with
            host.docker.internal for a program on the host
        - do: >-
            Check that the model's service runs and listens on 0.0.0.0, and that the endpoint has
            its name and container port
    - do: >-
        If the endpoint of a vectorizer changes, create a collection with the new endpoint and
        import the objects into it
source: see the sources of its signatures and checks
