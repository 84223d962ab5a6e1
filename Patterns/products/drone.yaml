product: drone
images: [drone/drone, drone/drone-runner-docker]
repository: https://github.com/drone/drone
data:
  - {path: /data}
rules:
  - match: 'starting the http server'
    role: ready
  - match: 'main: source code management system not configured'
    class: setting-missing
    object: DRONE_GITEA_SERVER
    meaning: No source code provider is configured.
    fix: Set the variables of one, such as DRONE_GITEA_SERVER, DRONE_GITEA_CLIENT_ID and DRONE_GITEA_CLIENT_SECRET.
    source: drone/drone cmd/drone-server/inject_client.go @2d34f8e0
  - match: 'Invalid port configuration. See https://discourse.drone.io'
    class: setting-invalid
    object: DRONE_SERVER_PORT
    meaning: Kubernetes sets a variable of the same name for a service called drone-server.
    fix: Rename the service, or set DRONE_SERVER_PORT yourself.
    source: drone/drone cmd/drone-server/config/config.go @2d34f8e0
  - match: 'bootstrap: cannot create account, missing token'
    class: setting-missing
    object: DRONE_USER_CREATE
    meaning: The machine account has no token.
    fix: 'Add token: with 32 random hexadecimal characters to DRONE_USER_CREATE.'
    source: drone/drone cmd/drone-server/bootstrap/bootstrap.go @2d34f8e0
  - match: 'main: invalid or expired license'
    class: setting-invalid
    object: DRONE_LICENSE
    meaning: The licence is refused.
    fix: Renew it or remove DRONE_LICENSE.
    source: drone/drone cmd/drone-server/inject_license.go @2d34f8e0
  - match: 'cannot load the docker engine'
    class: setting-invalid
    object: DOCKER_HOST
    meaning: The Docker client cannot be built from the environment; no connection was tried yet.
    fix: Correct DOCKER_HOST and DOCKER_CERT_PATH, or unset them.
    source: drone/drone cmd/drone-server/inject_runner.go @2d34f8e0
