product: couchdb
images: [couchdb, apache/couchdb, bitnami/couchdb]
ready:
  - 'Apache CouchDB has started on'
  - 'Apache CouchDB has started. Time to relax.'
refuses:
  - says: 'CouchDB 3.0+ will no longer run in "Admin Party"'
    class: setting-missing
    object: COUCHDB_USER
    means: No administrator is configured.
    fix: Set COUCHDB_USER and COUCHDB_PASSWORD.
    versions: ">=3.0"
    source: apache/couchdb-docker 3.1.2-ubi-clouseau/resources/docker-entrypoint.sh @4c82ee09
  - says: 'No Admin Account Found, aborting startup.'
    class: setting-missing
    object: '[admins]'
    means: The same check of the server itself, for instance when local.d is replaced by an empty mount.
    fix: Give the two variables, or an [admins] section in a mounted .ini file.
    versions: ">=3.0"
    source: apache/couchdb src/couch/src/couch_sup.erl @a6778e5d
  - says: 'Monster detected ohno!, aborting startup.'
    class: setting-invalid
    object: COUCHDB_ERLANG_COOKIE
    means: The shared secret between nodes is still the default word.
    fix: Set COUCHDB_ERLANG_COOKIE to a random value, the same on all nodes.
    source: apache/couchdb src/couch/src/couch_sup.erl @a6778e5d
  - says: 'because the _users database does not exist. Create the database to silence this notice.'
    class: database-not-prepared
    object: _users
    means: The system databases were never made; the server works but the log fills and logins of users fail.
    fix: 'Finish the setup once: create _users and _replicator (PUT), or set [couchdb] single_node=true.'
    source: apache/couchdb src/chttpd/src/chttpd_auth_cache.erl @a6778e5d
  - says: 'Failure to start Mochiweb: {cause}'
    class: port-taken
    object: '5984'
    means: The port cannot be opened; eaddrinuse means that it is in use.
    fix: 'Remove network_mode: host, or change [chttpd] port.'
    source: apache/couchdb src/chttpd/src/chttpd.erl @a6778e5d
  - says: 'SSL enabled but PEM certificates are missing'
    class: tls
    means: TLS is on without certificate or key.
    fix: Set cert_file and key_file or turn it off.
    source: apache/couchdb src/chttpd/src/chttpd.erl @a6778e5d
  - says: 'Name or password is incorrect.'
    class: wrong-credentials
    means: The client's login is wrong.
    fix: A changed COUCHDB_PASSWORD does not replace an admin that a kept local.d already has.
    source: apache/couchdb src/couch/src/couch_httpd_auth.erl @a6778e5d
harmless:
  - says: 'contents do not match COUCHDB_ERLANG_COOKIE'
    why: The file of the first start wins.
  - says: 'creating missing database: _'
    why: Single-node setup makes its system databases.
data:
  - {path: /opt/couchdb/data}
  - {path: /opt/couchdb/etc/local.d, note: settings made at run time}
