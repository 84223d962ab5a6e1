product: arangodb
images: [arangodb, arangodb/arangodb, arangodb/enterprise]
repository: https://github.com/arangodb/arangodb
data:
  - {path: /var/lib/arangodb3}
  - {path: /var/lib/arangodb3-apps}
rules:
  - match: 'is ready for business. Have fun!'
    role: ready
  - match: 'You need to specify one of ARANGO_ROOT_PASSWORD, ARANGO_ROOT_PASSWORD_FILE, ARANGO_NO_AUTH and ARANGO_RANDOM_ROOT_PASSWORD'
    class: setting-missing
    object: ARANGO_ROOT_PASSWORD
    meaning: The first start needs a password for root.
    fix: Set ARANGO_ROOT_PASSWORD.
    source: arangodb/arangodb-docker alpine/3.12.0/docker-entrypoint.sh @c507e870
  - match: "WARNING: password file '{file}' does not exist"
    class: file-missing
    object: '{file}'
    meaning: The file of the root password is not in the container.
    fix: 'Mount the secret at {file}.'
    source: arangodb/arangodb-docker alpine/3.12.0/docker-entrypoint.sh @c507e870
  - match: 'Database directory version ({old}) is lower than'
    class: data-version
    object: '--database.auto-upgrade'
    meaning: The data were written by an older ArangoDB.
    fix: Back up the volume, start once with the command arangod --database.auto-upgrade, then without it.
    source: arangodb/arangodb documentation, upgrading
  - match: 'cannot start with NUMA'
    role: noise
    meaning: The server starts all the same.
