title: The client's user lacks a permission
explanation:
  - unless: [compose/weaviate/for-error/role]
    text: >-
      The key is valid, but its user may not do this. With the admin list, a user must be in
      AUTHORIZATION_ADMINLIST_USERS to write, or in AUTHORIZATION_ADMINLIST_READONLY_USERS to read.
      With RBAC, a user can do nothing until a root user assigns a role.
  - when: [compose/weaviate/for-error/role]
    text: >-
      The key is valid, but no role of {compose/weaviate/for-error/role:user} allows
      {compose/weaviate/for-error/role:needed}. A role has no effect until a root user assigns it.
class: refused-by-policy
applies-to: weaviate
evidence:
  - {finding: weaviate/auth/forbidden, decisive: true}
  - {finding: weaviate/auth/denied, decisive: true}
  - {finding: compose/weaviate/for-error/permissions, counts: 2}
  - {finding: compose/weaviate/for-error/role, counts: 2}
requires:
  - weaviate/auth/forbidden
  - weaviate/auth/denied
explains:
  - weaviate/api/request-failed
  - weaviate/client/*
remedy:
  title: Give the user the permission that it should have
  apply-fixes-of:
    - compose/weaviate/for-error/permissions
  steps:
    - do: >-
        With a root user's key, find a role that allows {compose/weaviate/for-error/role:needed}:
        GET /v1/authz/roles
      when: [compose/weaviate/for-error/role]
    - do: >-
        If {compose/weaviate/for-error/role:user} should have that role, assign it; no restart is
        needed: POST /v1/authz/users/{compose/weaviate/for-error/role:user}/assign with
        {"roles": ["ROLE"], "userType": "db"}, or "oidc" for a user of OIDC
      when: [compose/weaviate/for-error/role]
    - do: Give the user the permission that it should have
      unless: [compose/weaviate/for-error/role]
      set: {}
      otherwise:
        - do: >-
            If the user should have this permission, add it to the right admin list, or assign it a
            role with a root user's key. Otherwise give the client another key
    - do: Recreate {service}; a restart would keep the old settings
      unless: [compose/weaviate/for-error/role]
      for-each: compose/weaviate/for-error/permissions
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: see the sources of its signatures and checks
