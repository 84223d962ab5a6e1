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
        If that is wanted, add it to a role that only this user has, as a root user: POST
        /v1/authz/roles/ROLE/add-permissions with {compose/weaviate/for-error/role:request}
      when: [compose/weaviate/for-error/role]
      otherwise:
        - do: >-
            If that is wanted, add only this permission to a role that only this user has, as a root
            user: POST /v1/authz/roles/ROLE/add-permissions
    - do: Without such a role, create and assign one. Do not assign admin, which allows everything
      when: [compose/weaviate/for-error/role]
    - do: Give the user the permission that it should have
      unless: [compose/weaviate/for-error/role]
      set: {}
      otherwise:
        - do: >-
            If the user should have this permission, grant no more than that: a role with only this
            permission, or AUTHORIZATION_ADMINLIST_READONLY_USERS for reading. A user in
            AUTHORIZATION_ADMINLIST_USERS may also delete everything. Otherwise give the client another key
    - do: Recreate {service}; a restart would keep the old settings
      unless: [compose/weaviate/for-error/role]
      for-each: compose/weaviate/for-error/permissions
      operation: recreate
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: see the sources of its signatures and checks
