product: pocketbase
images: [ghcr.io/muchobien/pocketbase, muchobien/pocketbase, spectado/pocketbase, adrianmusante/pocketbase, elestio/pocketbase]
repository: https://github.com/pocketbase/pocketbase
data:
  - {path: /pb_data, note: 'the path depends on the image'}
rules:
  - match: 'mkdir {path}/pb_data: permission denied'
    class: path-not-permitted
    object: pb_data
    meaning: The data folder cannot be made by the user of the container.
    fix: Check that the user of the container may write to {path}.
    source: pocketbase/pocketbase core/base.go @5d217ddb
  - match: 'failed to apply migration {file}: {cause}'
    class: data-version
    object: pb_migrations
    meaning: A migration of the schema fails, usually after an upgrade from 0.22 or older, or because the collection is there already.
    source: pocketbase/pocketbase core/migrations_runner.go @5d217ddb
