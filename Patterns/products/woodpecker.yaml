product: woodpecker
images: [woodpeckerci/woodpecker-server, woodpeckerci/woodpecker-agent]
repository: https://github.com/woodpecker-ci/woodpecker
data:
  - {path: /var/lib/woodpecker, note: 'uid: 1000 (rootless image)'}
rules:
  - role: ready
    match:
      - 'starting http server ...'
      - 'starting Woodpecker agent'
  - match: 'WOODPECKER_HOST is not properly configured'
    class: setting-missing
    object: WOODPECKER_HOST
    meaning: The public address of the server is not set.
    fix: Set WOODPECKER_HOST to scheme and host, without a path at the end.
    source: woodpecker-ci/woodpecker cmd/server/server.go @a4cb541b8
  - match: 'WOODPECKER_HOST must be <scheme>://<hostname> format'
    class: setting-invalid
    object: WOODPECKER_HOST
    meaning: The address lacks http:// or https://.
    fix: Write the full address in WOODPECKER_HOST.
    source: woodpecker-ci/woodpecker cmd/server/server.go @a4cb541b8
  - match: 'forge not configured'
    class: setting-missing
    object: WOODPECKER_GITEA, WOODPECKER_GITHUB, ...
    meaning: No forge (code hosting service) is enabled.
    fix: Set the variable that enables your forge to true, and set its client id and secret.
    source: woodpecker-ci/woodpecker server/forge/setup/setup.go @a4cb541b8
    examples:
      match:
        - |
          woodpecker-1  | forge not configured
          woodpecker-1 exited with code 1
  - match: 'WOODPECKER_GITEA_URL must be set'
    class: setting-missing
    object: WOODPECKER_GITEA_URL
    meaning: Gitea is enabled, but its URL is not set.
    fix: Set WOODPECKER_GITEA_URL to the URL of Gitea.
    source: woodpecker-ci/woodpecker server/forge/setup/setup.go @a4cb541b8
    examples:
      match:
        - |
          woodpecker-1  | WOODPECKER_GITEA_URL must be set
          woodpecker-1 exited with code 1
  - match: 'WOODPECKER_FORGEJO_URL must be set'
    class: setting-missing
    object: WOODPECKER_FORGEJO_URL
    meaning: Forgejo is enabled, but its URL is not set.
    fix: Set WOODPECKER_FORGEJO_URL to the URL of Forgejo.
    source: woodpecker-ci/woodpecker server/forge/setup/setup.go @a4cb541b8
    examples:
      match:
        - |
          woodpecker-1  | WOODPECKER_FORGEJO_URL must be set
          woodpecker-1 exited with code 1
  - match: 'could not open datastore: {cause}'
    class: connection-refused
    object: WOODPECKER_DATABASE_DATASOURCE
    meaning: The database cannot be opened.
    fix: Check the database driver and data source. For SQLite, the directory must be a volume that the container's user can write to.
    source: woodpecker-ci/woodpecker cmd/server/setup.go @a4cb541b8
    examples:
      match:
        - |
          woodpecker-1  | could not open datastore: dial tcp 172.18.0.2:5432: connect: connection refused
          woodpecker-1 exited with code 1
  - match: 'check sqlite file: {cause}'
    class: path-not-permitted
    object: /var/lib/woodpecker
    meaning: The SQLite file cannot be accessed.
    fix: Make uid 1000 the owner of the mounted directory.
    source: woodpecker-ci/woodpecker cmd/server/setup.go @a4cb541b8; docker/Dockerfile.server.multiarch.rootless
    examples:
      match:
        - |
          woodpecker-1  | check sqlite file: open /var/lib/woodpecker/woodpecker.sqlite: permission denied
          woodpecker-1 exited with code 1
  - match: "database driver '{driver}' not supported"
    class: setting-invalid
    object: WOODPECKER_DATABASE_DRIVER
    meaning: Only sqlite3, mysql and postgres are supported.
    fix: Correct the driver's name.
    source: woodpecker-ci/woodpecker cmd/server/setup.go @a4cb541b8
  - match: 'could not migrate datastore: {cause}'
    class: data-version
    meaning: The schema could not be brought up to date.
    fix: >-
      Stop the server and back up its database; for SQLite, copy the whole data folder. Remove the reason that the log
      names, and start again. Only if the migration still fails, restore the backup from before the upgrade, and go
      through the major versions in order; changes since the backup are lost.
    replaces-data: true
    source: woodpecker-ci/woodpecker cmd/server/setup.go @a4cb541b8
    examples:
      match:
        - |
          woodpecker-1  | could not migrate datastore: unsupported file format
          woodpecker-1 exited with code 1
      no-match:
        - 'could not migrate datastore: No space left on device'
  - match: 'GRPC version mismatch'
    class: protocol-mismatch
    object: woodpecker-agent
    meaning: The agent and the server run different versions.
    fix: Use the same tag for both images.
    source: woodpecker-ci/woodpecker cmd/agent/core/agent.go @a4cb541b8
  - match: 'selected backend engine {engine} is unavailable'
    class: path-not-permitted
    object: /var/run/docker.sock
    meaning: The agent cannot find a Docker daemon to run jobs on.
    fix: >-
      The docker backend needs the Docker API, so run the agent on a host of its own. Decide whether to mount
      /var/run/docker.sock: that gives the container control of the host, even with :ro.
    source: woodpecker-ci/woodpecker cmd/agent/core/agent.go @a4cb541b8
    examples:
      match:
        - |
          woodpecker-1  | selected backend engine docker is unavailable
          woodpecker-1 exited with code 1
  - match: 'authenticate with server: {cause}'
    class: wrong-credentials
    object: WOODPECKER_AGENT_SECRET
    meaning: The server refuses the agent, or is not up yet.
    fix: Use the same secret on both sides and the address of the gRPC port (9000) in WOODPECKER_SERVER.
    source: woodpecker-ci/woodpecker agent/rpc/dial.go @a4cb541b8
