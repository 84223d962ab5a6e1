title: A client manages users, and database users are not enabled
severity: warning
match:
  - 'db user management is not enabled'
in: text
proves: The request was refused.
source: weaviate/weaviate adapters/handlers/rest/db_users @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/users/db/a: status code: 422, error: {"error":[{"message":"db user management is not enabled"}]}'
  no-match:
    - 'INFO db user created'
