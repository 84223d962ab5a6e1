product: open-webui
images: [ghcr.io/open-webui/open-webui]
data:
  - {path: /app/backend/data}
rules:
  - match: 'Required environment variable not found. Terminating now.'
    class: setting-missing
    object: WEBUI_SECRET_KEY
    meaning: Authentication is enabled, but no secret key is set and none could be generated.
    fix: Set WEBUI_SECRET_KEY to a long random string.
    source: open-webui/open-webui backend/open_webui/constants.py
  - match: "alembic.util.exc.CommandError: Can't locate revision identified by '{revision}'"
    class: data-version
    object: '{revision}'
    meaning: The database is of a newer version than the image.
    fix: Use the newer image again.
    source: sqlalchemy/alembic alembic/script/base.py @20e58db0
  - match: 'Cannot connect to host {host}:{port}'
    class: connection-refused
    object: '{host}:{port}'
    meaning: Ollama does not answer at that address; inside a container localhost is the container itself.
    fix: Set OLLAMA_BASE_URL=http://ollama:11434, or http://host.docker.internal:11434 when Ollama runs on the machine.
    source: seen in public reports
  - match: 'Loading WEBUI_SECRET_KEY from file, not provided as an environment variable.'
    role: noise
    meaning: Normal; set the variable to keep logins when the container is recreated.
  - match: "CORS_ALLOW_ORIGIN IS SET TO '*'"
    role: noise
    meaning: Printed at every start with the default setting.
