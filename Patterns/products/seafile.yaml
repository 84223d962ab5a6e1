product: seafile
images: [seafileltd/seafile-mc, seafileltd/seafile-pro-mc, seafileltd/seafile, docker.seafile.top/seafileltd/seafile-pro-mc, ggogel/seafile-server]
repository: https://github.com/haiwen/seafile-docker
data:
  - {path: /shared}
rules:
  - match: 'seafile server is running now.'
    role: ready
  - match: 'waiting for mysql server to be ready: {cause}'
    class: connection-refused
    object: DB_HOST
    meaning: It waits for MySQL or MariaDB and says why it cannot log in.
    fix: Set DB_HOST to the service name. After the first start, Seafile uses the password in /shared/seafile/conf/seafile.conf, not the one in the compose file.
    source: haiwen/seafile-docker scripts/scripts_11.0/utils.py @7ab3682f
    examples:
      match:
        - |
          seafile-1  | waiting for mysql server to be ready: (2003, "Can't connect to MySQL server on 'db' ([Errno 111] Connection refused)")
  - class: wrong-credentials
    match:
      - 'Failed to connect to mysql database {database}: {cause}'
      - 'Failed to check mysql user {user}@{host}: {cause}'
    object: '{user}'
    meaning: The database rejected the login during setup.
    fix: Use the root password that the database was initialized with.
    source: haiwen/seafile-docker scripts/scripts_11.0/setup-seafile-mysql.py @7ab3682f
    examples:
      match:
        - |
          seafile-1  | Failed to connect to mysql database seafile_db: Access denied for user 'seafile'@'172.18.0.3'
          seafile-1 exited with code 1
  - match: 'Using root is not allowed for security reasons. Please specify a different database user.'
    class: setting-invalid
    object: DB_USER
    meaning: Seafile's database user must not be root.
    fix: Set SEAFILE_MYSQL_DB_USER to another name.
    source: haiwen/seafile-docker scripts/scripts_11.0/setup-seafile-mysql.py @7ab3682f
  - match: 'You should set CLUSTER_INIT_MODE to true in .env at first time running the image.'
    class: setting-missing
    object: CLUSTER_INIT_MODE
    meaning: A cluster has no configuration yet.
    fix: Mount the folder with the existing configuration. Only for a new cluster, set CLUSTER_INIT_MODE=true for one start, then remove it.
    source: haiwen/seafile-docker scripts @7ab3682f
  - match: 'Skip running setup-seafile-mysql.py because there is existing seafile-data folder.'
    role: noise
    meaning: This is a normal start with existing data.
