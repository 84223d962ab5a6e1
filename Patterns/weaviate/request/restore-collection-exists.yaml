title: A restore failed because the collection exists
severity: warning
match:
  - 'restore class{}class name {collection:word} already exists'
  - 'cannot restore class {collection:word} already exists'
in: text
proves: A restore never overwrites a collection; the existing one is unchanged.
source: weaviate/weaviate cluster/schema/manager.go @v1.39.0
examples:
  match:
    - 'ERROR restore failed: could not restore classes: ["Note": error when trying to restore class: class name Note already exists]'
  no-match:
    - 'INFO backup restored successfully'
