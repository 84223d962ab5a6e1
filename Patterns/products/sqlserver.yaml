product: sqlserver
images: [mcr.microsoft.com/mssql/server, mcr.microsoft.com/azure-sql-edge, microsoft/mssql-server-linux]
image-names: [azure-sql-edge]
repository: https://github.com/microsoft/mssql-docker
data:
  - {path: /var/opt/mssql, uid: 10001, note: group 0}
rules:
  - match: 'SQL Server is now ready for client connections'
    role: ready
  - match: 'Unable to set system administrator password: Password validation failed.'
    class: setting-invalid
    object: MSSQL_SA_PASSWORD
    meaning: 'The password does not meet the policy. It needs at least 8 characters and three of these: uppercase letters, lowercase letters, digits and symbols.'
    fix: 'Set MSSQL_SA_PASSWORD to at least 8 characters, with three of these: uppercase letters, lowercase letters, digits and symbols. In a compose file, write $ as $$.'
    source: microsoft/mssql-docker#776
    examples:
      match:
        - 'ERROR Unable to set system administrator password: Password validation failed.'
  - match: 'You must accept the EULA'
    class: setting-missing
    object: ACCEPT_EULA
    meaning: The licence variable is missing or has another value; newer versions show a longer text on the licence terms.
    fix: 'Set ACCEPT_EULA: "Y", with the quotes.'
    source: microsoft/mssql-docker#20
  - match: 'Invalid mapping of address'
    class: wrong-platform
    object: linux/amd64
    meaning: The x86 program runs under emulation on an ARM machine.
    fix: 'SQL Server runs only on x86-64. On Apple silicon, enable Rosetta in Docker Desktop and set platform: linux/amd64; elsewhere, use the latest cumulative update of the image.'
    source: seen in public reports
    examples:
      match:
        - 'ERROR Invalid mapping of address'
  - match: 'sqlservr: This program requires a machine with at least 2000 megabytes of memory.'
    class: out-of-memory
    object: 2000 megabytes
    meaning: The host or virtual machine has too little memory, or the container's memory limit is too low.
    fix: 'Give the container, and Docker''s virtual machine if there is one, at least 2 GB of memory.'
    source: microsoft/mssql-docker#452
    examples:
      match:
        - 'ERROR sqlservr: This program requires a machine with at least 2000 megabytes of memory.'
  - match: 'Setup FAILED copying system data file ''C:\templatedata\master.mdf'' to ''{path}'':  5(Access is denied.)'
    class: path-not-permitted
    object: '{path}'
    meaning: SQL Server 2019 and later run as the user mssql, which cannot write to the folder.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 10001:0 /var/opt/mssql`'
    versions: ">=2019"
    source: microsoft/mssql-docker#739; microsoft/mssql-docker linux/preview/examples/mssql-server-linux-non-root/Dockerfile-2019 @d7e572d6
  - match: 'Setup FAILED copying system data file ''C:\templatedata\master.mdf'' to ''{path}'':  2(The system cannot find the file specified.)'
    class: file-missing
    object: '{path}'
    meaning: The folder is not there or the file system is not compatible.
    fix: Mount the volume at /var/opt/mssql.
    source: microsoft/mssql-docker#542
  - match: '/opt/mssql/bin/sqlservr: Error: The system directory [/.system] could not be created. File: {file} [Status: 0xC0000022 Access Denied errno = 0xD(13) Permission denied]'
    class: path-not-permitted
    object: /.system
    meaning: The container runs as a user without a home directory.
    fix: Run the service as the image's own non-root user, 10001, and make that user the owner of the mounted folder.
    source: microsoft/mssql-docker#735; microsoft/mssql-docker linux/preview/examples/mssql-server-linux-non-root/Dockerfile-2019 @d7e572d6
    examples:
      match:
        - |
          sqlserver-1  | /opt/mssql/bin/sqlservr: Error: The system directory [/.system] could not be created. File: LinuxDirectory.cpp:420 [Status: 0xC0000022 Access Denied errno = 0xD(13) Permission denied]
          sqlserver-1 exited with code 1
  - match: 'sqlservr: Unable to open /var/opt/mssql/.system/instance_id: File: {file} [Status: 0xC0000022 Access Denied errno = 0xD(13) Permission denied]'
    class: path-not-permitted
    object: instance_id
    meaning: Files of an earlier run belong to root or another user.
    fix: 'Make the container''s user the owner of the folder: `docker compose -f {compose-file} run --rm --no-deps --user 0 --entrypoint chown {service} -R 10001:0 /var/opt/mssql`'
    source: dotnet-architecture/eShopOnContainers#1660; microsoft/mssql-docker linux/preview/examples/mssql-server-linux-non-root/Dockerfile-2019 @d7e572d6
  - match: "Error 5(Access is denied.) occurred while opening file '{path}' to obtain configuration information at startup."
    class: path-not-permitted
    object: master.mdf
    meaning: The master database cannot be read.
    fix: Check that the user of the container may write to {path}, and that no other container uses the folder.
    source: bitwarden/desktop#282
  - match: "Login failed for user '{user}'. Reason: Password did not match that for the login provided. [CLIENT: {}]"
    class: wrong-credentials
    object: sa
    meaning: A client uses a different password; the password variable only applies on the first start.
    fix: Change it with ALTER LOGIN, or give the client the old one.
    source: seen in public reports
  - match: 'This is an evaluation version'
    role: noise
    meaning: No licence key is set.
  - match: 'will run as non-root by default'
    role: noise
    meaning: Normal at startup.
