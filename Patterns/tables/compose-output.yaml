# Lines that `docker compose up` (v1 and v2) and the engine print. The first template that matches wins.
- id: error
  match:
    - '^ERROR'
    - 'Error response from daemon'
    - 'dependency failed to start'
    - '^failed to solve'
    - '^target {name:host}: failed to solve'
    - '^env file '
    - '^no matching manifest'
    - 'declared as external, but could not be found'
# Errors without any mark, which stand alone or behind `Container NAME Error`.
- id: unmarked-error
  match:
    - '^service "{}" didn''t complete successfully'
    - '^service "{}" pre_start{}exited with code'
    - '^{name:host} hook exited with status'
    - '^environment variable "{}" required by {} is not set'
    - '^external volume "{} not found$'
    - '^failed to resolve reference "'
    - '^container {name:host} is unhealthy$'
# The errors of Docker's client, which fail its command even if no rule knows their reason.
- id: client-error
  match:
    - '^docker: Error response from daemon: {reason:rest}'
    - '^Error response from daemon: {reason:rest}'
    - '^failed to create {}: Error response from daemon: {reason:rest}'
    - '^error during connect: {reason:rest}'
    - '^unable to prepare context: {reason:rest}'
    - '^error checking context: {reason:rest}'
- id: started
  match:
    - 'Container {name:host} {}Started'
    - '^Creating {name:host} {}.. done'
    - '^Recreating {name:host} {}.. done'
    - '^Starting {name:host} {}.. done'
- id: attached
  match:
    - '^Attaching to '
# `up` stops the stack at Ctrl-C, and with --abort-on-container-exit.
- id: stopping
  match:
    - '^Gracefully stopping'
    - '^Gracefully Stopping'
    - '^Aborting on container exit'
    - '^Container {name:host} {}Stopping'
    - '^Container {name:host} {}Killing'
# Compose has got this far, so nothing before has stopped it.
- id: progress
  match:
    - '^#{step:int} '
    - '^Step {step:int}/'
    - '^Successfully built '
    - '^Attaching to '
    - 'Container {} Created'
    - 'Container {} Running'
    - ' Built$'
    - ' Pulled$'
- id: unset-variable
  match:
    - '{name:word} variable is not set. Defaulting to a blank string'
# Where an error names its service or container.
- id: subject
  match:
    - '^{name:host} hook exited with status'
    - 'Cannot start service {name:host}'
    - 'Cannot create container for service {name:host}'
    - 'ERROR: for {name:host}'
    - 'on endpoint {name:host}'
    - 'failed to start: container {name:host}'
    - '^container {name:host} is unhealthy'
    - 'service "{name:host}'
    - 'Container {name:host}'
