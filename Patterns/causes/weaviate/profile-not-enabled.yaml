title: Weaviate's compose profile is not enabled
explanation: >-
  Compose does not start a service with profiles unless --profile or COMPOSE_PROFILES names one of
  them. Without a container, the name of the service does not resolve.
class: name-not-resolved
applies-to: weaviate
evidence:
  - failure/name-not-resolved
  - failure/perhaps/name-not-resolved
  - app/unresolved
  - weaviate/client/connection-failed
  - {finding: compose/weaviate/profile-inactive, decisive: true}
requires:
  - [compose/weaviate/profile-inactive]
  - [failure/name-not-resolved, failure/perhaps/name-not-resolved, app/unresolved, weaviate/client/connection-failed]
refuted-by:
  - finding: weaviate/api/ready
    because: Weaviate runs
  - finding: weaviate/startup/serving
    because: Weaviate runs
leads-to:
  - docker/service-name-wrong
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Enable Weaviate's compose profile
  steps:
    - do: Start Weaviate with its profile
      for-each: compose/weaviate/profile-inactive
      command: '{compose} --profile {found.profile} up -d --no-recreate {service}'
    - do: Add COMPOSE_PROFILES={found.profile} to .env, so that later starts include it
source: see the sources of its signatures and checks
