product: rethinkdb
images: [rethinkdb]
repository: https://github.com/rethinkdb/rethinkdb
data:
  - {path: /data}
rules:
  - match: 'Server ready, "'
    role: ready
  - class: data-locked
    match:
      - "Directory '{path}' is in use by another rethinkdb process."
      - "Directory '{path}' is already in use, perhaps another instance of rethinkdb is using it."
    object: '{path}'
    meaning: Another server has this data folder open.
    fix: Run only one container on the volume.
    source: rethinkdb/rethinkdb src/clustering/administration/main/command_line.cc @8de19b35
  - match: "Could not create directory '{path}': {cause}"
    class: path-not-permitted
    object: '{path}'
    meaning: The data folder cannot be written.
    fix: Read the reason in the line. Check that the user of the container may write to {path}.
    source: rethinkdb/rethinkdb src/clustering/administration/main/directory_lock.hpp @8de19b35
  - match: 'directory from a newer version of RethinkDB?'
    class: data-version
    meaning: The data was written by a newer version.
    fix: Use the newer image again.
    source: rethinkdb/rethinkdb src/serializer @8de19b35
  - match: 'The private key and certificate do not match.'
    class: setting-invalid
    meaning: The TLS certificate and private key do not match.
    fix: Mount the right pair.
    source: rethinkdb/rethinkdb src/clustering/administration/main/command_line.cc @8de19b35
  - match: 'Ignoring --initial-password option because the admin'
    role: noise
    meaning: The password was set at the first start.
