product: jupyterhub
images: [jupyterhub/jupyterhub, quay.io/jupyterhub/jupyterhub, quay.io/jupyterhub/k8s-hub]
repository: https://github.com/jupyterhub/jupyterhub
data:
  - {path: /srv/jupyterhub, note: 'cookie secret and SQLite database, unless configured otherwise'}
rules:
  - role: ready
    match:
      - 'JupyterHub is now running at http'
      - 'JupyterHub is now running, internal Hub API at'
  - match: 'ERROR: Failed to find specified config file: {file}'
    class: file-missing
    object: '{file}'
    meaning: The configuration file given with -f is not in the container.
    fix: 'Mount jupyterhub_config.py at {file}, as a file and not as a folder.'
    source: jupyterhub/jupyterhub jupyterhub/app.py @2841153d
  - match: 'Found database schema version {old} != {new}.'
    class: data-version
    object: jupyterhub upgrade-db
    meaning: The database was written by another version of JupyterHub.
    fix: >-
      Stop the hub and back up its database, then upgrade that once with the new image: `docker compose -f
      {compose-file} run --rm {service} jupyterhub upgrade-db`
    source: jupyterhub/jupyterhub jupyterhub/orm.py @2841153d
    examples:
      match:
        - |
          jupyterhub-1  | Found database schema version 4dc2d5a8c53c != 0eee8c825d24.
          jupyterhub-1 exited with code 1
  - match: 'Failed to connect to db: {}'
    class: connection-refused
    meaning: The database cannot be opened; a SQLite file may be in a folder that cannot be written.
    fix: Check the address of the database, that its server is up, and the owner of the folder of a SQLite file.
    source: jupyterhub/jupyterhub jupyterhub/app.py @2841153d
  - match: '{user} cannot create files in {folder}'
    class: path-not-permitted
    object: '{folder}'
    meaning: The user of the hub may not write into this folder.
    fix: 'Change the owner of {folder} to the user that the hub runs as.'
    source: jupyterhub/jupyterhub jupyterhub/app.py @2841153d
    examples:
      match:
        - |
          jupyterhub-1  | jupyterhub cannot create files in /srv/jupyterhub
          jupyterhub-1 exited with code 1
  - match: 'Refusing to run JupyterHub with invalid cookie_secret_file. {file} error was: cookie_secret_file can be read or written by anybody'
    class: path-not-permitted
    object: '{file}'
    mode: go-rwx
    meaning: The file of the cookie secret can be read by others.
    fix: Give the file mode 600.
    source: jupyterhub/jupyterhub jupyterhub/app.py @2841153d
  - match: 'Refusing to run JupyterHub with invalid cookie_secret_file. {file} error was: {cause}'
    class: path-not-permitted
    object: '{file}'
    meaning: The file of the cookie secret cannot be read, or its content is not hexadecimal.
    fix: Let the user of the hub read the file, or write a new secret into it; a new secret only logs everybody out.
    source: jupyterhub/jupyterhub jupyterhub/app.py @2841153d
  - match: 'Failed to find proxy {command}'
    class: module-missing
    object: configurable-http-proxy
    meaning: The proxy program of JupyterHub is not in the image.
    fix: Build from the image jupyterhub/jupyterhub, or install configurable-http-proxy with npm in the Dockerfile.
    source: jupyterhub/jupyterhub jupyterhub/proxy.py @2841153d
  - match: "No allow config found, it's possible that nobody can login to your Hub!"
    class: refused-by-policy
    object: Authenticator.allow_all
    meaning: No user is allowed to log in.
    fix: List the users in c.Authenticator.allowed_users.
    source: jupyterhub/jupyterhub jupyterhub/auth.py @2841153d
  - match: "Server at {url} didn't respond in {seconds} seconds"
    class: peer-unreachable
    object: '{url}'
    meaning: A notebook server was started but the hub cannot reach it.
    fix: Put hub and notebook containers on one network (DockerSpawner.network_name) and set hub_ip to 0.0.0.0; the notebook container's own log tells more.
    source: jupyterhub/jupyterhub jupyterhub/utils.py @2841153d
  - match: 'Failed to bind hub to {url}'
    class: port-taken
    object: '{url}'
    meaning: The port of the hub's own API cannot be opened.
    fix: Set JupyterHub.hub_ip to 0.0.0.0 and free the port, or choose another with hub_port.
    source: jupyterhub/jupyterhub jupyterhub/app.py @2841153d
  - match: 'Running JupyterHub without SSL.'
    role: noise
    meaning: Normal behind a reverse proxy that does https.
