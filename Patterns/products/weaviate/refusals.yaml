# Refusals of schema, batch and query. The server logs few of them, so they are matched anywhere in a client's error.
product: weaviate
rules:
  - id: weaviate/request/generative-module-off
    title: A query asks for generate or rerank, which its collection does not offer
    severity: warning
    match:
      - 'Cannot query field {}generate{} on type {}Additional'
      - 'Cannot query field {}rerank{} on type {}Additional'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate usecases/modules @v1.39.0
    examples:
      match:
        - 'ERROR Weaviate refused: Cannot query field "generate" on type "NoteAdditional".'
      no-match:
        - 'ERROR the form was refused: Cannot query'

  - id: weaviate/request/name-invalid
    title: A collection or property has an invalid name
    severity: warning
    match:
      - 'eaviate{}is not a valid class name'
      - 'status code: {:int}, error: {}:[{}message{}is not a valid class name'
      - '/v1/{}is not a valid class name'
      - 'with response body{}is not a valid class name'
      - 'eaviate{}is not a valid property name'
      - 'status code: {:int}, error: {}:[{}message{}is not a valid property name'
      - '/v1/{}is not a valid property name'
      - 'with response body{}is not a valid property name'
      - 'is not a valid property name. Property names in Weaviate'
      - 'eaviate{}is a reserved property name'
      - 'status code: {:int}, error: {}:[{}message{}is a reserved property name'
      - '/v1/{}is a reserved property name'
      - 'with response body{}is a reserved property name'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate entities/schema/validation.go @v1.39.0
    examples:
      match:
        - 'ERROR import failed: ''a b'' is not a valid property name. Property names in Weaviate are restricted to valid GraphQL names'
        - 'ERROR status code: 422, error: {"error":[{"message":"''a b'' is not a valid class name"}]}'
        - 'ERROR Weaviate refused: ''id'' is a reserved property name'
      no-match:
        - 'ERROR the form was refused: ''id'' is a reserved property name'

  - id: weaviate/request/suffix-reserved
    title: The name of a property has a reserved ending
    severity: warning
    match: 'is not a valid property name: suffix {} is reserved for internal indices'
    in: text
    proves: The request was refused. Existing properties with such a name keep working.
    also:
      - weaviate/request/name-invalid
    source: weaviate/weaviate entities/schema/validation.go @v1.41.3
    examples:
      match:
        - 'ERROR POST /v1/schema returned 422: {"error":[{"message":"''max_temp'' is not a valid property name: suffix ''_temp'' is reserved for internal indices"}]}'
      no-match:
        - 'ERROR import failed: ''a b'' is not a valid property name. Property names in Weaviate are restricted to valid GraphQL names'

  - id: weaviate/request/property-exists
    title: A client adds a property that already exists
    severity: warning
    match:
      - 'already in use or provided multiple times'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate usecases/schema/class.go @v1.39.0
    examples:
      match:
        - 'ERROR Weaviate refused: class "Note": conflict for property "title": already in use or provided multiple times'
      no-match:
        - 'ERROR the form was refused: class "Note":'

  - id: weaviate/request/setting-immutable
    title: A client tries to change an immutable collection setting
    severity: warning
    match:
      - 'is immutable: attempted change from'
      - 'setting is immutable. Value changed from'
      - 'multi-tenancy for an existing class is not supported'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate usecases/schema/parser.go @v1.39.0
    examples:
      match:
        - 'ERROR Weaviate refused: distance is immutable: attempted change from "cosine" to "dot"'
      no-match:
        - 'ERROR the form was refused: distance is'

  - id: weaviate/request/schema-contradictory
    title: A collection has conflicting settings
    severity: warning
    match:
      - 'cannot have both shardingConfig and multiTenancyConfig'
      - 'on a non-multi-tenant class'
      - 'both a class level vector index and named vectors is forbidden'
      - 'okenization is not allowed for'
      - 'is allowed only for text/text[] data types'
      - 'is allowed only for number/int/date data types'
      - '`indexInverted` is deprecated and can not be set'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate usecases/schema/class.go @v1.39.0
    examples:
      match:
        - 'ERROR Weaviate refused: cannot have both shardingConfig and multiTenancyConfig'
      no-match:
        - 'ERROR the form was refused: cannot have'

  - id: weaviate/request/nested-properties-missing
    title: An object property has no nested properties
    severity: warning
    match:
      - 'At least one nested property is required for data type'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate usecases/schema/validation.go @v1.39.0
    examples:
      match:
        - 'ERROR Weaviate refused: property ''meta'': At least one nested property is required for data type object/object[]'
      no-match:
        - 'ERROR the form was refused: property ''meta'':'

  - id: weaviate/request/object-exists
    title: A client creates an object whose id already exists
    severity: warning
    match:
      - 'eaviate{}id ''{:uuid}'' already exists'
      - 'status code: {:int}, error: {}:[{}message{}id ''{:uuid}'' already exists'
      - '/v1/{}id ''{:uuid}'' already exists'
      - 'with response body{}id ''{:uuid}'' already exists'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate usecases/objects/add.go @v1.39.0
    examples:
      match:
        - 'ERROR Weaviate refused: id ''0b7e1c52-3f6a-4d0e-9a41-5c2f8e7d6b10'' already exists'
      no-match:
        - 'ERROR the form was refused: id ''0b7e1c52-3f6a-4d0e-9a41-5c2f8e7d6b10'' already exists'

  - id: weaviate/request/id-not-uuid
    title: A client sends an id that is not a UUID
    severity: warning
    match:
      - 'eaviate{}id in body must be of type uuid'
      - 'status code: {:int}, error: {}:[{}message{}id in body must be of type uuid'
      - '/v1/{}id in body must be of type uuid'
      - 'with response body{}id in body must be of type uuid'
      - 'eaviate{}is not a valid uuid'
      - 'status code: {:int}, error: {}:[{}message{}is not a valid uuid'
      - '/v1/{}is not a valid uuid'
      - 'with response body{}is not a valid uuid'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate entities/filters/cursor_validator.go @v1.39.0
    examples:
      match:
        - 'ERROR Weaviate refused: after parameter ''17'' is not a valid uuid'
      no-match:
        - 'ERROR the form was refused: after parameter ''17'' is not a valid uuid'

  - id: weaviate/request/batch-empty
    title: A client sends an empty batch
    severity: warning
    match:
      - 'need at least one object for batching'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate usecases/objects/batch_add.go @v1.39.0
    examples:
      match:
        - 'ERROR Weaviate refused: invalid param ''objects'': cannot be empty, need at least one object for batching'
      no-match:
        - 'ERROR the form was refused: invalid param'

  - id: weaviate/request/reference-target-missing
    title: A reference names an object that is missing
    severity: warning
    match:
      - 'eaviate{}no object with id {:uuid} found'
      - 'status code: {:int}, error: {}:[{}message{}no object with id {:uuid} found'
      - '/v1/{}no object with id {:uuid} found'
      - 'with response body{}no object with id {:uuid} found'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate usecases/objects/validation/model_validation.go @v1.39.0
    examples:
      match:
        - 'ERROR Weaviate refused: invalid cref: no object with id 0b7e1c52-3f6a-4d0e-9a41-5c2f8e7d6b10 found'
      no-match:
        - 'ERROR the form was refused: invalid cref: no object with id 0b7e1c52-3f6a-4d0e-9a41-5c2f8e7d6b10 found'

  - id: weaviate/request/filter-type-differs
    title: A filter has a value of the wrong type
    severity: warning
    match:
      - 'data type filter cannot use {} on type'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate entities/filters/filters_validator.go @v1.39.0
    examples:
      match:
        - 'ERROR Weaviate refused: data type filter cannot use "valueInt" on type "number", use "valueNumber" instead'
      no-match:
        - 'ERROR the form was refused: data type'

  - id: weaviate/request/only-stopwords
    title: A filter has only stopwords
    severity: warning
    match:
      - 'invalid search term, only stopwords provided'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate adapters/repos/db/inverted/searcher.go @v1.39.0
    examples:
      match:
        - 'ERROR Weaviate refused: invalid search term, only stopwords provided. Stopwords can be configured in class.invertedIndexConfig.stopwords'
      no-match:
        - 'ERROR the form was refused: invalid search'

  - id: weaviate/request/query-contradictory
    title: A query has conflicting arguments
    severity: warning
    match:
      - 'which are conflicting, choose one instead'
      - 'cannot provide distance and certainty'
      - 'cannot be set with after and limit parameters'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate usecases/traverser/near_params_vector.go @v1.39.0
    examples:
      match:
        - 'ERROR Weaviate refused: where cannot be set with after and limit parameters'
      no-match:
        - 'ERROR the form was refused: where cannot'

  - id: weaviate/request/certainty-needs-cosine
    title: A query asks for certainty without cosine distance
    severity: warning
    match:
      - 'compute and return certainty when vector index is configured with'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate entities/schema/configvalidation/config_validation.go @v1.39.0
    examples:
      match:
        - 'ERROR Weaviate refused: can''t compute and return certainty when vector index is configured with dot distance'
      no-match:
        - 'ERROR the form was refused: can''t compute'

  - id: weaviate/request/update-partial
    title: An update of a collection lacks its properties, or changes them
    severity: warning
    match: 'cannot be updated through updating the class. Use the add property feature'
    in: text
    proves: The request was refused.
    source: weaviate/weaviate usecases/schema/parser.go @v1.32.5
    examples:
      match:
        - 'ERROR Weaviate refused: property fields other than description cannot be updated through updating the class. Use the add property feature'
      no-match:
        - 'ERROR the form was refused: the class cannot be updated'
