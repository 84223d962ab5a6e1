# Errors of Weaviate that one variable ends. A row applies only if a node or its client logged the error.
#   error      the id of the error's signature
#   id         the finding is compose/weaviate/for-error/ID; a cause gets its change with `apply-fixes-of`
# For a limit, which the change doubles:
#   raise      the variable
#   default    the limit when the variable is unset; without it, only a limit that is set is raised
#   at-least   captures of the error, whose sum the new limit must allow
# For a switch:
#   switch     the variable
#   ending     a capture of the error, which completes the variable's name
#   to         true or false
- {error: weaviate/api/dynamic-index-refused, id: feature-off, switch: ASYNC_INDEXING, to: true}
- {error: weaviate/request/db-users-off, id: feature-off, switch: AUTHENTICATION_DB_USERS_ENABLED, to: true}
- {error: weaviate/request/graphql-off, id: feature-off, switch: DISABLE_GRAPHQL, to: false}
- {error: weaviate/request/replica-movement-off, id: feature-off, switch: REPLICA_MOVEMENT_ENABLED, to: true}
- {error: weaviate/request/replica-movement-off, id: feature-off, switch: REPLICA_MOVEMENT_DISABLED, to: false}
- {error: weaviate/request/tokenizer-off, id: feature-off, switch: ENABLE_TOKENIZER_, ending: tokenizer, to: true}
- error: weaviate/request/query-maximum
  id: query-maximum
  raise: QUERY_MAXIMUM_RESULTS
  default: 10000
  at-least: [offset, limit]
- {error: weaviate/request/reference-depth, id: query-limit, raise: QUERY_CROSS_REFERENCE_DEPTH_LIMIT, default: 5}
- {error: weaviate/request/too-many-queries, id: query-limit, raise: MAXIMUM_CONCURRENT_GET_REQUESTS}
