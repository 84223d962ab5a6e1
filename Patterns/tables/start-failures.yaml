# Why the engine (Docker from 20.10, Podman) or compose could not start a container: the findings `container/ID`.
# The first row that matches wins, so what is more exact stands first.
- id: start-hook-failed
  title: A hook that compose runs at its start has failed
  match:
    - 'pre_start{}exited with code'
    - 'hook exited with status'
- id: start-secret-unset
  title: The variable that holds one of its secrets or configs is not set
  match:
    - 'environment variable {} required by {} is not set'
- id: start-port-taken
  title: The host port that it publishes is already in use
  match:
    - 'port is already allocated'
    - 'bind: address already in use'
    - 'failed to bind host port{}address already in use'
    - 'port {}Address already in use'
    - 'Ports are not available'
    - 'ports are not available'
- id: start-mount-not-directory
  title: A mount's source is a folder and its target a file, or the reverse
  match:
    - 'trying to mount a directory onto a file'
    - 'error mounting{}not a directory'
- id: start-mount-not-shared
  title: A folder that it mounts is not shared with the engine's virtual machine
  match:
    - 'Mounts denied'
    - 'mounts denied'
- id: start-mount-private
  title: macOS denies the engine access to a folder that it mounts
  match:
    - 'creating mount source path ''/Users/{}: mkdir {}operation not permitted'
    - 'creating mount source path ''/host_mnt/Users/{}: mkdir {}operation not permitted'
- id: start-mount-stale
  title: Docker Desktop has lost a file that it mounts from WSL
  match:
    - 'docker-desktop-bind-mounts{}no such file or directory'
- id: start-bind-source-missing
  title: The folder or file that it mounts does not exist on the host
  match:
    - 'bind source path does not exist'
- id: start-command-missing
  title: Its command is not in the image
  match:
    - 'executable file not found in $PATH'
    - 'executable file {} not found in $PATH'
- id: start-exec-format
  title: Its program is built for another processor, or is not a program
  match:
    - 'exec format error'
- id: start-entrypoint-missing
  title: Its entrypoint, or the entrypoint's interpreter, does not exist
  match:
    - 'unable to start{}exec{}no such file or directory'
    - 'exec: {}stat {}no such file or directory'
- id: start-not-executable
  title: Its entrypoint is not executable
  match:
    - 'unable to start{}exec{}permission denied'
- id: start-user-unknown
  title: The user that it should run as is not in the image
  match:
    - 'unable to find user'
    - 'no matching entries in passwd file'
- id: start-platform-missing
  title: Its image is not built for this host's processor
  match:
    - 'no matching manifest for'
    - 'does not match the detected host platform'
    - 'does not match the specified platform'
- id: start-image-missing
  title: Its image does not exist or may not be pulled
  match:
    - 'pull access denied'
    - 'manifest unknown'
    - 'manifest for {} not found'
    - 'failed to resolve reference{}: not found'
    - 'No such image'
- id: start-volume-missing
  title: A volume that it mounts does not exist
  match:
    - 'Volume{}declared as external, but could not be found'
    - 'external volume{}not found'
- id: start-network-missing
  title: A network that it joins does not exist
  match:
    - 'network{}declared as external, but could not be found'
    - 'Network{}declared as external, but could not be found'
    - 'network {} not found'
    - 'network not found'
- id: start-no-space
  title: The engine has no space left
  match:
    - 'no space left on device'
- id: start-name-taken
  title: Another container has its name
  match:
    - 'is already in use by container'
- id: start-env-file-missing
  title: Its env file does not exist
  match:
    - 'find env file'
    - 'env file {} not found'
- id: start-dependency-failed
  title: It did not complete, so services that wait for it were not started
  match:
    - 'didn''t complete successfully'
- id: start-dependency-unhealthy
  title: Compose gave up waiting for a health check
  match:
    - 'is unhealthy'
    - 'dependency failed to start'
- id: start-failed
  title: The engine could not start it
