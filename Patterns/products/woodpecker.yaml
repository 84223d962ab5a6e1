product: woodpecker
images: [woodpeckerci/woodpecker-server, woodpeckerci/woodpecker-agent]
ready:
  - 'starting http server ...'
  - 'starting Woodpecker agent'
refuses:
  - says: 'WOODPECKER_HOST is not properly configured'
    class: setting-missing
    object: WOODPECKER_HOST
    means: The public address of the server is not set.
    fix: Set WOODPECKER_HOST to scheme and host, without a path at the end.
    source: woodpecker-ci/woodpecker cmd/server/server.go @a4cb541b8
  - says: 'WOODPECKER_HOST must be <scheme>://<hostname> format'
    class: setting-invalid
    object: WOODPECKER_HOST
    means: The address lacks http:// or https://.
    fix: Write the full address in WOODPECKER_HOST.
    source: woodpecker-ci/woodpecker cmd/server/server.go @a4cb541b8
  - says: 'forge not configured'
    class: setting-missing
    object: WOODPECKER_GITEA, WOODPECKER_GITHUB, ...
    means: No code host is switched on.
    fix: Set one of the forge switches to true, with its client id and secret.
    source: woodpecker-ci/woodpecker server/forge/setup/setup.go @a4cb541b8
  - says: 'WOODPECKER_GITEA_URL must be set'
    class: setting-missing
    object: WOODPECKER_GITEA_URL
    means: Gitea is chosen but its address is missing.
    fix: Give the address of Gitea.
    source: woodpecker-ci/woodpecker server/forge/setup/setup.go @a4cb541b8
  - says: 'WOODPECKER_FORGEJO_URL must be set'
    class: setting-missing
    object: WOODPECKER_FORGEJO_URL
    means: Forgejo is chosen but its address is missing.
    fix: Give the address of Forgejo.
    source: woodpecker-ci/woodpecker server/forge/setup/setup.go @a4cb541b8
  - says: 'could not open datastore: {cause}'
    class: connection-refused
    object: WOODPECKER_DATABASE_DATASOURCE
    means: The database cannot be opened.
    fix: Check driver and data source; for SQLite the folder must be a volume that the container's user may write.
    source: woodpecker-ci/woodpecker cmd/server/setup.go @a4cb541b8
  - says: 'check sqlite file: {cause}'
    class: path-not-permitted
    object: /var/lib/woodpecker
    means: The SQLite file cannot be reached.
    fix: Give the mounted folder to uid 1000.
    source: woodpecker-ci/woodpecker cmd/server/setup.go @a4cb541b8; docker/Dockerfile.server.multiarch.rootless
  - says: "database driver '{driver}' not supported"
    class: setting-invalid
    object: WOODPECKER_DATABASE_DRIVER
    means: Only sqlite3, mysql and postgres are known.
    fix: Correct the driver's name.
    source: woodpecker-ci/woodpecker cmd/server/setup.go @a4cb541b8
  - says: 'could not migrate datastore: {cause}'
    class: data-version
    means: The schema could not be brought up to date.
    fix: Go through the major versions in order; restore the backup before the next try.
    source: woodpecker-ci/woodpecker cmd/server/setup.go @a4cb541b8
  - says: 'GRPC version mismatch'
    class: protocol-mismatch
    object: woodpecker-agent
    means: Agent and server are of different versions.
    fix: Use the same tag for both images.
    source: woodpecker-ci/woodpecker cmd/agent/core/agent.go @a4cb541b8
  - says: 'selected backend engine {engine} is unavailable'
    class: path-not-permitted
    object: /var/run/docker.sock
    means: The agent finds no Docker to run jobs with.
    fix: For the engine docker, mount /var/run/docker.sock into the agent. The socket gives control of the host, also with :ro.
    source: woodpecker-ci/woodpecker cmd/agent/core/agent.go @a4cb541b8
  - says: 'authenticate with server: {cause}'
    class: wrong-credentials
    object: WOODPECKER_AGENT_SECRET
    means: The server refuses the agent, or is not up yet.
    fix: Use the same secret on both sides and the address of the gRPC port (9000) in WOODPECKER_SERVER.
    source: woodpecker-ci/woodpecker agent/rpc/dial.go @a4cb541b8
data:
  - {path: /var/lib/woodpecker, note: 'uid: 1000 (rootless image)'}
