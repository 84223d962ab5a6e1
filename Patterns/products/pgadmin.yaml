product: pgadmin
images: [dpage/pgadmin4]
repository: https://github.com/pgadmin-org/pgadmin4
data:
  - {path: /var/lib/pgadmin}
rules:
  - match: 'You need to define the PGADMIN_DEFAULT_EMAIL'
    class: setting-missing
    object: PGADMIN_DEFAULT_EMAIL
    meaning: The initial user is not configured.
    fix: Set PGADMIN_DEFAULT_EMAIL and PGADMIN_DEFAULT_PASSWORD.
    source: pgadmin-org/pgadmin4 pkg/docker/entrypoint.sh @bc58657d
  - match: "'{email}' does not appear to be a valid email address"
    class: setting-invalid
    object: PGADMIN_DEFAULT_EMAIL
    meaning: The name of the first user must be a real mail address; names such as admin@localhost or admin@db.local are refused.
    fix: Set PGADMIN_DEFAULT_EMAIL to an email address with a public domain, such as example.com.
    source: pgadmin-org/pgadmin4 pkg/docker/entrypoint.sh @bc58657d
  - class: path-not-permitted
    match:
      - ': Failed to create the directory {path}:'
      - "Permission denied: '{path}/sessions'"
    object: /var/lib/pgadmin
    meaning: The data folder belongs to another user.
    fix: Make the container's user the owner of /var/lib/pgadmin.
    source: pgadmin-org/pgadmin4 web/pgadmin/setup/data_directory.py @bc58657d
    examples:
      match:
        - |
          pgadmin-1  | ERROR  : Failed to create the directory /var/lib/pgadmin/sessions: [Errno 13] Permission denied
          pgadmin-1 exited with code 1
  - match: 'postfix/postlog: starting the Postfix mail system'
    role: noise
    meaning: Normal at the start.
