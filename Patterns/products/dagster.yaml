product: dagster
images: [dagster/dagster-k8s, dagster/dagster-celery-k8s, dagster/user-code-example]
repository: https://github.com/dagster-io/dagster
data:
  - {path: /opt/dagster/dagster_home, note: 'as set by DAGSTER_HOME'}
rules:
  - role: ready
    match:
      - 'Serving dagster-webserver on http'
      - 'Serving dagit on http'
      - 'Started Dagster code server'
  - match: 'Could not reach user code server'
    class: connection-refused
    object: code server
    meaning: The container with the pipelines does not answer.
    fix: Put its service name and port into workspace.yaml, start it with dagster api grpc -h 0.0.0.0, and wait for it with a health check.
    source: dagster-io/dagster python_modules/dagster/dagster/_grpc/client.py
  - match: 'Instance is out of date and must be migrated'
    class: data-version
    object: dagster instance migrate
    meaning: The database was written by an older Dagster.
    fix: 'Back up the database, then run once: `docker compose -f {compose-file} run --rm {service} dagster instance migrate`'
    source: dagster-io/dagster python_modules/dagster/dagster/_core/errors.py
  - match: 'too many retries for DB connection'
    class: connection-refused
    meaning: The database does not answer or refuses the login.
    fix: Check host name, user and password of the database in the settings, and wait for it with a health check.
    source: dagster-io/dagster python_modules/libraries/dagster-postgres/dagster_postgres/utils.py
  - match: '$DAGSTER_HOME "{path}" must be an absolute path.'
    class: setting-invalid
    object: DAGSTER_HOME
    meaning: DAGSTER_HOME is not an absolute path.
    fix: Set DAGSTER_HOME=/opt/dagster/dagster_home, with dagster.yaml in it.
    source: dagster-io/dagster python_modules/dagster/dagster/_core/instance/factory.py
