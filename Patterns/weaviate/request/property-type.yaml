title: A value does not have the data type of its property
severity: warning
match:
  - 'invalid {type:word} property {property:word} on class {collection:word}'
  - 'invalid {type:word} array property {property:word} on class {collection:word}'
in: text
proves: The object was not stored.
source: weaviate/weaviate usecases/objects/validation @v1.39.0
examples:
  match:
    - 'ERROR POST /v1/objects: status code: 422, error: {"error":[{"message":"invalid object: invalid text property ''year'' on class ''Note'': not a string, but json.Number"}]}'
  no-match:
    - 'ERROR invalid property year'
