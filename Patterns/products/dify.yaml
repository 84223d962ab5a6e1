product: dify
images: [langgenius/dify-api, langgenius/dify-web, langgenius/dify-plugin-daemon, langgenius/dify-sandbox]
repository: https://github.com/langgenius/dify
data:
  - {path: /app/api/storage}
rules:
  - match: 'Listening at: http://0.0.0.0:5001 ({})'
    role: ready
  - class: setting-invalid
    match:
      - 'validation error for DifyConfig'
      - 'validation errors for DifyConfig'
    object: .env
    meaning: A value in .env is refused; the next lines name the variable.
    fix: Correct that variable in .env, without quotes around it.
    source: langgenius/dify#11982
  - match: 'failed to init dify plugin db{cause}'
    class: connection-refused
    object: DB_HOST
    meaning: The plugin service does not reach PostgreSQL or is refused; without a restart policy it stays down.
    fix: Wait for the database with a healthcheck; inside the network the port is 5432, also when another one is published.
    source: langgenius/dify-plugin-daemon internal/db/init.go @bdb5642a
  - match: 'unsupported database type'
    class: setting-invalid
    object: DB_TYPE
    meaning: The type is unknown to this version.
    fix: Use postgresql or mysql as the .env example says.
    source: langgenius/dify-plugin-daemon internal/db/init.go @bdb5642a
  - match: 'length of admin api key must be greater than 10'
    class: setting-invalid
    object: ADMIN_API_KEY
    meaning: The key is too short.
    fix: Set a longer ADMIN_API_KEY.
    source: langgenius/dify-plugin-daemon internal/server/http_server.go @bdb5642a
  - match: 'plugin remote installing host is empty'
    class: setting-missing
    object: PLUGIN_REMOTE_INSTALLING_HOST
    meaning: A setting is missing, usually from an old .env.
    fix: Compare your .env with the new example after each upgrade.
    source: langgenius/dify-plugin-daemon internal/types/app/config.go @bdb5642a
  - match: 'No command specified for job mode.'
    class: start-command-broken
    object: MODE
    meaning: MODE is job, but no command was given.
    fix: Set MODE to api, worker or beat.
    source: langgenius/dify api/docker/entrypoint.sh @0055b983dc32
  - match: 'Request to Plugin Daemon Service failed'
    class: connection-refused
    object: PLUGIN_DAEMON_URL
    meaning: The api does not reach the plugin service.
    fix: Look at the plugin_daemon container first; use its service name in PLUGIN_DAEMON_URL.
    source: langgenius/dify#30151
  - match: 'password authentication failed for user "postgres"'
    class: wrong-credentials
    object: DB_PASSWORD
    meaning: The password in .env differs from the one in the existing volume.
    fix: Use the old password, or change it inside PostgreSQL; deleting the volume loses the data.
    source: langgenius/dify#18631
  - match: 'PluginDaemonInternalServerError: killed by timeout'
    class: limit-reached
    object: PLUGIN_MAX_EXECUTION_TIMEOUT
    meaning: A call to a plugin, such as a model or a tool, took longer than the plugin daemon allows.
    fix: >-
      Check that the model or tool answers. If it is only slow, raise PLUGIN_MAX_EXECUTION_TIMEOUT (in seconds) of the
      plugin daemon.
    source: langgenius/dify-plugin-daemon internal/service/base_sse.go @0b1c8612; Dify's compose file
    examples:
      match:
        - 'ERROR PluginDaemonInternalServerError: killed by timeout'
