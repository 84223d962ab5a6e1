product: couchdb
images: [couchdb, apache/couchdb, bitnami/couchdb]
image-names: [couchdb]
repository: https://github.com/apache/couchdb
data:
  - {path: /opt/couchdb/data, store: true, volume: true}
  - {path: /opt/couchdb/etc/local.d, note: settings made at run time}
rules:
  - role: ready
    match:
      - 'Apache CouchDB has started on'
      - 'Apache CouchDB has started. Time to relax.'
  - match: 'CouchDB 3.0+ will no longer run in "Admin Party"'
    class: setting-missing
    object: COUCHDB_USER
    meaning: No administrator is configured.
    fix: Set COUCHDB_USER and COUCHDB_PASSWORD.
    versions: ">=3.0"
    source: apache/couchdb-docker 3.1.2-ubi-clouseau/resources/docker-entrypoint.sh @4c82ee09
  - match: 'No Admin Account Found, aborting startup.'
    class: setting-missing
    object: '[admins]'
    meaning: CouchDB finds no administrator, for instance because an empty mount hides local.d.
    fix: Set the two administrator variables, or add an [admins] section to a mounted .ini file.
    versions: ">=3.0"
    source: apache/couchdb src/couch/src/couch_sup.erl @a6778e5d
    examples:
      match:
        - |
          couchdb-1  | No Admin Account Found, aborting startup.
          couchdb-1 exited with code 1
  - match: 'Monster detected ohno!, aborting startup.'
    class: setting-invalid
    object: COUCHDB_ERLANG_COOKIE
    meaning: The secret shared between nodes still has its default value.
    fix: Set COUCHDB_ERLANG_COOKIE to a random value, the same on all nodes.
    source: apache/couchdb src/couch/src/couch_sup.erl @a6778e5d
  - match: 'because the _users database does not exist. Create the database to silence this notice.'
    class: database-not-prepared
    object: _users
    meaning: The system databases were never created; the server works, but the log fills up and user logins fail.
    fix: 'Finish the setup once: create _users and _replicator (PUT), or set [couchdb] single_node=true.'
    source: apache/couchdb src/chttpd/src/chttpd_auth_cache.erl @a6778e5d
  - match: 'Failure to start Mochiweb: {cause}'
    class: port-taken
    object: '5984'
    meaning: The port cannot be opened; eaddrinuse means that it is in use.
    fix: 'Remove network_mode: host, or change [chttpd] port.'
    source: apache/couchdb src/chttpd/src/chttpd.erl @a6778e5d
  - match: 'SSL enabled but PEM certificates are missing'
    class: tls
    meaning: TLS is on without certificate or key.
    fix: 'Mount the certificate and its key, and set cert_file and key_file in the ssl section to their paths.'
    source: apache/couchdb src/chttpd/src/chttpd.erl @a6778e5d
    examples:
      match:
        - 'ERROR SSL enabled but PEM certificates are missing'
  - match: 'Name or password is incorrect.'
    class: wrong-credentials
    meaning: The client's login is wrong.
    fix: Changing COUCHDB_PASSWORD does not replace an admin that already exists in a persisted local.d.
    source: apache/couchdb src/couch/src/couch_httpd_auth.erl @a6778e5d
    examples:
      match:
        - |
          couchdb-1  | Name or password is incorrect.
  - match: 'contents do not match COUCHDB_ERLANG_COOKIE'
    role: noise
    meaning: The file written on the first start takes precedence.
  - match: 'creating missing database: _'
    role: noise
    meaning: Single-node setup is creating its system databases.
