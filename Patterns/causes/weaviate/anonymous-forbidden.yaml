title: The client sends no API key
explanation: >-
  Without a key it is the user anonymous, who may not do this. Anonymous access is on, so the node
  answers 403 and not 401.
class: wrong-credentials
applies-to: weaviate
evidence:
  - {finding: weaviate/auth/anonymous-forbidden, decisive: true}
  - {finding: compose/weaviate/for-error/key-not-sent, counts: 2}
requires:
  - weaviate/auth/anonymous-forbidden
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Give the client the API key of a user who may do this
  danger: Do not give anonymous this permission. Everybody who can reach the node would have it.
  steps:
    - do: >-
        Set {compose/weaviate/for-error/key-not-sent:variable} to the key of a user who may do this and
        as little else as possible, and make the client send it
      otherwise:
        - do: Make the client send the key of a user who may do this and as little else as possible
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/key-not-sent
      operation: recreate
      otherwise:
        - do: Recreate the client; a restart would keep the old settings
source: a live server, 1.27.27
