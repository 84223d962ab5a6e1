product: arangodb
images: [arangodb, arangodb/arangodb, arangodb/enterprise]
ready:
  - 'is ready for business. Have fun!'
refuses:
  - says: 'You need to specify one of ARANGO_ROOT_PASSWORD, ARANGO_ROOT_PASSWORD_FILE, ARANGO_NO_AUTH and ARANGO_RANDOM_ROOT_PASSWORD'
    class: setting-missing
    object: ARANGO_ROOT_PASSWORD
    means: The first start needs a password for root.
    fix: Set ARANGO_ROOT_PASSWORD.
    source: arangodb/arangodb-docker alpine/3.12.0/docker-entrypoint.sh @c507e870
  - says: "WARNING: password file '{file}' does not exist"
    class: file-missing
    object: '{file}'
    means: The file of the root password is not in the container.
    fix: 'Mount the secret at {file}.'
    source: arangodb/arangodb-docker alpine/3.12.0/docker-entrypoint.sh @c507e870
  - says: 'Database directory version ({old}) is lower than'
    class: data-version
    object: '--database.auto-upgrade'
    means: The data were written by an older ArangoDB.
    fix: Back up the volume, start once with the command arangod --database.auto-upgrade, then without it.
    source: arangodb/arangodb documentation, upgrading
harmless:
  - says: 'cannot start with NUMA'
    why: It starts without it.
data:
  - {path: /var/lib/arangodb3}
  - {path: /var/lib/arangodb3-apps}
