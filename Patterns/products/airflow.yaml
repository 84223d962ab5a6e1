product: airflow
images: [apache/airflow]
repository: https://github.com/apache/airflow
data:
  - {path: /opt/airflow/logs, uid: 50000, note: 'uid: AIRFLOW_UID (default 50000), group 0'}
  - {path: /opt/airflow/dags, read: true, note: 'uid: AIRFLOW_UID (default 50000), group 0'}
rules:
  - match: 'You need to initialize the database. Please run'
    class: database-not-prepared
    object: airflow-init
    meaning: The tables are missing.
    fix: Check that it points to the right database. If the stack has an init service, read its log, and wait for it with depends_on and service_completed_successfully.
    source: seen in public reports
  - match: 'ERROR! Maximum number of retries ({}) reached.'
    class: connection-refused
    object: AIRFLOW__DATABASE__SQL_ALCHEMY_CONN
    meaning: The database or the broker did not respond; the result of the last check is logged after this line.
    fix: Correct the connection address; wait for the service with a healthcheck.
    source: apache/airflow scripts/docker/entrypoint_prod.sh @04de75f272f8
  - match: 'There are still unapplied migrations after {} seconds.'
    class: database-not-prepared
    object: airflow-init
    meaning: The database was not migrated, or the init service uses a different image from the other services.
    fix: Back up the database, and run airflow db migrate once (the init service) with the same tag as all others.
    source: apache/airflow airflow/utils/db.py
  - match: 'ERROR! You should run the image with GID=0'
    class: path-not-permitted
    object: user
    meaning: The container runs with a group other than 0.
    fix: Set user to "${AIRFLOW_UID:-50000}:0" in the compose file.
    source: apache/airflow scripts/docker/entrypoint_prod.sh @04de75f272f8
  - match: 'ERROR! Airflow Admin password not set via _AIRFLOW_WWW_USER_PASSWORD or _AIRFLOW_WWW_USER_PASSWORD_CMD variables!'
    class: setting-missing
    object: _AIRFLOW_WWW_USER_PASSWORD
    meaning: No password is set for the initial user.
    fix: Set the variable in the init service.
    source: apache/airflow scripts/docker/entrypoint_prod.sh @04de75f272f8
  - match: "PermissionError: [Errno 13] Permission denied: '/opt/airflow/{path}'"
    class: path-not-permitted
    object: '{path}'
    meaning: The host folder is not owned by the Airflow user.
    fix: 'Let the user of the container write /opt/airflow/{path}. For the folder logs, run this: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 50000:0 /opt/airflow/logs`'
    source: seen in public reports
  - match: 'cryptography.fernet.InvalidToken'
    class: wrong-credentials
    object: AIRFLOW__CORE__FERNET_KEY
    meaning: The stored connections were encrypted with another key.
    fix: Set AIRFLOW__CORE__FERNET_KEY to the old key; without it, enter the passwords of the connections again.
    source: seen in public reports
  - match: 'WARNING! You should run the image with GID (Group ID) set to 0'
    role: noise
    meaning: It runs with uid 50000.
  - match: 'This is a development/test feature only. NEVER use it in production!'
    role: noise
    meaning: _PIP_ADDITIONAL_REQUIREMENTS installs packages at each start.
