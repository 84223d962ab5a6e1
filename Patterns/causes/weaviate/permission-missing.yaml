title: The client's user lacks a permission
explanation: >-
  The key is valid, but its user may not do this. With the admin list, a user must be in
  AUTHORIZATION_ADMINLIST_USERS to write, or in AUTHORIZATION_ADMINLIST_READONLY_USERS to read. With
  RBAC, a user can do nothing until a root user assigns a role.
prior: normal
class: refused-by-policy
applies-to: weaviate
evidence:
  - finding: weaviate/auth/forbidden
    strength: sometimes
    decisive: true
  - finding: weaviate/auth/denied
    strength: sometimes
    decisive: true
  - finding: compose/weaviate/for-error/permissions
    strength: sometimes
    leak: specific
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
    - do: Give the user the permission that it should have
      set: {}
      otherwise:
        - do: >-
            If the user should have this permission, add it to the right admin list, or assign it a
            role with a root user's key. Otherwise give the client another key
    - do: Recreate {service}; a restart would keep the old settings
      for-each: compose/weaviate/for-error/permissions
      command: '{up}'
      otherwise:
        - do: Recreate the changed container; a restart would keep the old settings
source: see the sources of its signatures and checks
