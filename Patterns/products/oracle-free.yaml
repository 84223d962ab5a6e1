product: oracle-free
images: [gvenzl/oracle-free, gvenzl/oracle-xe, container-registry.oracle.com/database/free, container-registry.oracle.com/database/express]
repository: https://github.com/gvenzl/oci-oracle-free
data:
  - {path: /opt/oracle/oradata}
rules:
  - match: 'DATABASE IS READY TO USE!'
    role: ready
  - match: 'Oracle Database SYS and SYSTEM passwords have to be specified at first database startup.'
    class: setting-missing
    object: ORACLE_PASSWORD
    meaning: No password was given for the first start.
    fix: Set ORACLE_PASSWORD or ORACLE_RANDOM_PASSWORD=yes (ORACLE_PWD in the images of Oracle itself).
    source: gvenzl/oci-oracle-free container-entrypoint.sh @04af30b6
  - match: '$APP_USER has been specified without $APP_USER_PASSWORD[_FILE].'
    class: setting-missing
    object: APP_USER_PASSWORD
    meaning: Only one of the two variables is set.
    fix: Set both.
    source: gvenzl/oci-oracle-free container-entrypoint.sh @04af30b6
  - match: 'Both ${variable} and ${} are specified but are mutually exclusive.'
    class: setting-invalid
    object: '{variable}'
    meaning: A value is given twice, as text and as file.
    fix: Keep one.
    source: gvenzl/oci-oracle-free container-entrypoint.sh @04af30b6
  - match: 'CONTAINER: pluggable database not ready for service, aborting container start!'
    class: not-ready-yet
    meaning: The embedded database did not open.
    fix: Look at the lines above; often too little memory or disk.
    source: gvenzl/oci-oracle-free container-entrypoint.sh @04af30b6
  - match: 'CONTAINER: WARNING: The container has less than 2 GB memory available to run Oracle Database Free.'
    class: out-of-memory
    object: memory
    meaning: The database might not start with less than 2 GB of memory.
    fix: Give it 2 GB or more.
    source: gvenzl/oci-oracle-free container-entrypoint.sh @04af30b6
  - match: "mkdir: cannot create directory '/opt/oracle{}': Permission denied"
    class: path-not-permitted
    object: /opt/oracle/oradata
    meaning: The mounted folder belongs to somebody else.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R oracle:oinstall /opt/oracle/oradata`'
    source: gvenzl/oci-oracle-free Dockerfile.23 and README.md @04af30b6; the text is that of mkdir
    examples:
      match:
        - |
          oracle-free-1  | mkdir: cannot create directory '/opt/oracle/oradata/FREE': Permission denied
          oracle-free-1 exited with code 1
  - match: 'ORACLE_PASSWORD has been specified but the database is already initialized. The password will be ignored.'
    role: noise
    meaning: Normal on every start after the first.
  - match: 'NOTICE: YOU ARE USING AN OLD IMAGE VERSION'
    role: noise
    meaning: A notice that the image is old.
  - match: 'CONTAINER: uncompressing database data files, please wait...'
    role: noise
    meaning: First start; takes a while.
