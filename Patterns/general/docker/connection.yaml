# The client cannot reach the daemon, or is refused by it.
reported-by: docker
rules:
  - match:
      - 'Cannot connect to the Docker daemon'
      - 'failed to connect to the docker API at {}; check if the path is correct'
      - "Couldn't connect to Docker daemon at"
      - 'Error while fetching server API version: {}FileNotFoundError'
      - 'Error while fetching server API version: {}ConnectionRefusedError'
      - 'docker.sock: connect: no such file or directory'
      - 'docker.sock: connect: connection refused'
    class: engine
    title: The Docker daemon does not answer
    meaning: The daemon is not running, or the client uses the wrong address.
    fix: >-
      Start the engine: on Linux with `sudo systemctl start docker`, elsewhere by opening Docker Desktop. If it runs,
      check DOCKER_HOST and `docker context ls`. For a client in a container, decide whether to mount
      /var/run/docker.sock: that gives it control of the host.
    source: docker/docs content/manuals/engine/daemon/troubleshoot.md @135870fc
    examples:
      match:
        - 'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?'
        - 'failed to connect to the docker API at unix:///var/run/docker.sock; check if the path is correct and if the daemon is running'

  - match:
      - 'Cannot connect to the Docker daemon at tcp://'
      - 'error during connect: {}dial tcp'
      - 'failed to connect to the docker API at tcp://'
    class: engine
    title: The Docker daemon at a TCP address does not answer
    meaning: DOCKER_HOST or the current context names a remote daemon, which is down, listens on another port, or has a name that does not resolve.
    fix: >-
      For the local daemon, run `unset DOCKER_HOST` and `docker context use default`. In CI, start the docker:dind service and
      connect to its TLS port 2376, with DOCKER_TLS_CERTDIR shared between both containers.
    examples:
      match:
        - 'Cannot connect to the Docker daemon at tcp://docker:2375. Is the docker daemon running?'
        - 'failed to connect to the docker API at tcp://docker:2375: lookup docker on 127.0.0.11:53: no such host'

  - match:
      - 'open //./pipe/{}: The system cannot find the file specified'
      - 'This error may indicate that the docker daemon is not running'
      - 'failed to connect to the docker API at npipe:{}; check if the path is correct'
      - 'Cannot connect to the Docker daemon at unix://{}/.docker/run/docker.sock'
      - 'Cannot connect to the Docker daemon at unix://{}/.docker/desktop/docker.sock'
      - 'This error may also indicate that the docker daemon is not running'
      - 'pipe\docker{}: The system cannot find the file specified'
    class: engine
    title: Docker Desktop is not running
    meaning: The socket or named pipe of Docker Desktop exists only while its engine runs.
    fix: >-
      Start Docker Desktop, and wait until it shows that the engine is running. If you use another engine, select it from
      `docker context ls`.
    examples:
      match:
        - 'error during connect: Get "http://%2F%2F.%2Fpipe%2FdockerDesktopLinuxEngine/v1.47/containers/json": open //./pipe/dockerDesktopLinuxEngine: The system cannot find the file specified.'
        - 'error during connect: open //./pipe/docker_engine: Datei nicht gefunden. This error may also indicate that the docker daemon is not running.'
        - 'docker: Error response from daemon: open \\.\pipe\docker_engine_linux: The system cannot find the file specified.'

  - match:
      - 'permission denied while trying to connect to the Docker'
      - 'docker.sock: connect: permission denied'
      - 'Error while fetching server API version: {}PermissionError'
      - 'connect EACCES /var/run/docker.sock'
    class: path-not-permitted
    title: This user may not use the Docker socket
    meaning: Only root and the group that owns the socket can use the daemon.
    fix: >-
      Use sudo, or rootless Docker. Decide whether to join the docker group instead (sudo usermod -aG docker $USER, then
      log in again; group_add for a container): that gives root access to the host.
    examples:
      match:
        - 'docker: permission denied while trying to connect to the Docker daemon socket at unix:///var/run/docker.sock'

  - match: 'open //./pipe/{}: Access is denied'
    class: path-not-permitted
    title: This Windows account may not use Docker
    meaning: Only administrators and the group docker-users can open the engine's named pipe.
    fix: Add your account to the local group docker-users, then sign out and in again.
    examples:
      match:
        - 'error during connect: open //./pipe/docker_engine: Access is denied.'

  - match: 'client version {} is too old. Minimum supported API version is'
    class: engine
    title: The Docker client is too old for the daemon
    meaning: The daemon has dropped the API version that this client uses, usually after an engine upgrade.
    fix: >-
      Upgrade the client: the Docker CLI, Compose, or the image of the tool that uses the socket. Remove DOCKER_API_VERSION if
      it pins an old version.
    examples:
      match:
        - 'Error response from daemon: client version 1.24 is too old. Minimum supported API version is 1.44, please upgrade your client to a newer version'

  - match: 'client version {} is too new. Maximum supported API version is {version:host}'
    class: engine
    title: The Docker client is too new for the daemon
    meaning: The client asks for an API version that this daemon does not have.
    fix: Upgrade Docker Engine, or set DOCKER_API_VERSION={version} for the client.
    examples:
      match:
        - 'Error response from daemon: client version 1.52 is too new. Maximum supported API version is 1.43'

  - match:
      - 'requires API version {}, but the Docker daemon API version is'
      - 'client is newer than server'
      - 'require Docker Engine v{} or later'
    class: engine
    title: The daemon is too old for this command
    meaning: The option or command was added in a later version of the engine.
    fix: Upgrade Docker Engine, or remove that option. `docker version` shows both versions.
    examples:
      match:
        - 'requires API version 1.44, but the Docker daemon API version is 1.41'

  - match:
      - 'request returned {} for API route and version'
      - 'Docker Desktop is unable to start'
      - 'from daemon: Bad response from Docker engine'
    class: engine
    title: The engine behind Docker Desktop does not respond
    meaning: Docker Desktop accepts the request, but its virtual machine is still starting or has stopped.
    fix: >-
      Restart Docker Desktop. On Windows, quit it and run `wsl --update` and `wsl --shutdown` first. Check that the host has
      free disk space.
    examples:
      match:
        - 'request returned 500 Internal Server Error for API route and version http://docker/v1.47/containers/json, check if the server supports the requested API version'

  - match: 'Docker Desktop is manually paused'
    class: engine
    title: Docker Desktop is paused
    meaning: A paused engine handles no commands.
    fix: Choose Resume in the menu of Docker Desktop.
    examples:
      match:
        - 'Error response from daemon: Docker Desktop is manually paused. Unpause it through the Whale menu or Dashboard.'

  - match: "The command 'docker{}' could not be found in this WSL"
    class: engine
    title: Docker is not enabled in this WSL distribution
    meaning: >-
      Docker Desktop provides the command only while it runs, and only in WSL 2 distributions for which the integration is on.
    fix: Start Docker Desktop, and enable this distribution under Settings, Resources, WSL integration.
    examples:
      match:
        - "The command 'docker' could not be found in this WSL 2 distro."

  - match:
      - 'HCS_E_HYPERV_NOT_INSTALLED'
      - 'Hardware assisted virtualization and data execution protection must be enabled'
      - 'Virtualization support not detected'
    class: engine
    title: Docker Desktop cannot start its virtual machine
    meaning: Hardware virtualization is off, or a Windows feature is missing.
    fix: >-
      Enable virtualization in the BIOS or UEFI settings, turn on the Windows feature Virtual Machine Platform, and restart
      the computer.
    source: docker/docs content/manuals/desktop/troubleshoot-and-support/troubleshoot/topics.md @00ba4d32
    examples:
      match:
        - 'Error code: Wsl/Service/RegisterDistro/CreateVm/HCS/HCS_E_HYPERV_NOT_INSTALLED'

  - match:
      - 'WSL 2 installation is incomplete'
      - 'Docker Desktop requires a newer WSL kernel version'
    class: engine
    title: WSL is too old for Docker Desktop
    meaning: Docker Desktop needs a current WSL 2 kernel.
    fix: Run `wsl --update` as administrator, and restart Docker Desktop.
    examples:
      match:
        - 'WSL 2 installation is incomplete'

  - match:
      - 'unable to resolve docker endpoint: context "{}"'
      - 'context "{}": context not found'
    class: engine
    title: The selected Docker context does not exist
    meaning: The client still selects a context that was removed, often together with Docker Desktop.
    fix: Run `docker context use default`, and unset DOCKER_CONTEXT.
    examples:
      match:
        - 'unable to resolve docker endpoint: context "desktop-linux": context not found'

  - match: 'system dial-stdio] has exited with'
    class: engine
    title: Docker cannot reach the remote daemon through SSH
    meaning: The SSH login failed, or the remote account cannot run docker.
    check: >-
      Run `ssh HOST docker version`. If it asks for a password, load your key with `ssh-add`. If docker fails there, install
      it or give that account access.
    examples:
      match:
        - 'error during connect: command [ssh -- build docker system dial-stdio] has exited with exit status 255'

  - match: 'from daemon: Client sent an HTTP request to an HTTPS server'
    class: tls
    title: The daemon requires TLS
    meaning: The client uses plain HTTP on the daemon's TLS port.
    fix: Set DOCKER_TLS_VERIFY=1, and set DOCKER_CERT_PATH to the folder with ca.pem, cert.pem and key.pem.
    examples:
      match:
        - 'Error response from daemon: Client sent an HTTP request to an HTTPS server.'

  - match:
      - '^ERROR: open {}/.docker/buildx/{}: permission denied'
      - '^open {}/.docker/buildx/{}: permission denied'
      - 'Error saving credentials: {}/.docker/{}permission denied'
    class: path-not-permitted
    title: The Docker client cannot access its own files
    meaning: An earlier run with sudo left files in ~/.docker that belong to root.
    fix: 'Make your user their owner: `sudo chown -R "$USER" ~/.docker`'
    examples:
      match:
        - 'ERROR: open /home/user/.docker/buildx/current: permission denied'
