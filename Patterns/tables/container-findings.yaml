# The findings `container/ID` that the modules Docker and StackModel make of the engine's records.
# Those about a start that failed are in start-failures.yaml.

# The state of a container
- id: running
  severity: info
  title: The container runs
- id: paused
  severity: warning
  title: "The container is paused: its processes are frozen"
- id: crashes
  severity: error
  title: It crashes
- id: restarted-and-stays
  severity: neutral
  title: It restarted and has stayed up since
- id: stopped
  severity: neutral
  title: Somebody stopped it
- id: exited-zero
  severity: info
  title: It exited with code 0
- id: exited-nonzero
  severity: error
  title: It exited with an error
- id: not-running
  severity: warning
  title: The container is not running
- id: created-not-started
  severity: info
  title: It was created and never started
- id: not-started
  severity: error
  title: The engine could not start it
- id: stop-timeout
  severity: warning
  title: It did not end on SIGTERM and was killed after its grace time
- id: killed-by-hand
  severity: neutral
  title: Somebody sent it SIGKILL
- id: killed-137-not-oom
  severity: warning
  title: It was killed (137), and not for its memory limit
- id: restart-loop
  severity: error
  title: It keeps exiting and restarting
- id: restart-loop-exit-zero
  severity: error
  title: It keeps exiting with code 0 and restarting
- id: oom-killed
  severity: error
  title: The kernel killed it for its memory limit
- id: memory-limit-reached
  severity: error
  title: The kernel killed a process in it for its memory limit
- id: memory-limit-once-reached
  severity: warning
  title: The kernel has killed one of its processes for lack of memory, and it still runs
- id: exit-126
  severity: error
  title: "It exited with code 126: not executable"
- id: exit-127
  severity: error
  title: "It exited with code 127: not found"
- id: exit-132
  severity: error
  title: "It exited with code 132: illegal instruction"
- id: exit-134
  severity: error
  title: "It exited with code 134: aborted"
- id: exit-135
  severity: error
  title: "It exited with code 135: bus error"
- id: exit-139
  severity: error
  title: "It exited with code 139: segmentation fault"
- id: exit-143
  severity: error
  title: "It exited with code 143: terminated"

# Its health check
- id: running-healthy
  severity: info
  title: Its health check passes
- id: health-starting
  severity: info
  title: Its health check has not passed yet
- id: unhealthy
  severity: error
  title: Its health check fails
- id: healthcheck-command-missing
  severity: warning
  title: The health check's command does not exist in the container
- id: healthcheck-refused
  severity: warning
  title: The health check cannot connect
- id: healthcheck-http-error
  severity: warning
  title: The health check gets an error response
- id: healthcheck-server-error
  severity: info
  title: The service answers its health check with a server error
- id: healthcheck-timeout
  severity: warning
  title: The health check takes too long

# Its history
- id: restarted-by-hand
  severity: neutral
  title: Somebody restarted it
- id: recreated
  severity: neutral
  title: Its container was replaced by a new one
- id: image-changed
  severity: info
  title: Its image was changed
- id: image-downgraded
  severity: warning
  title: Its image was changed to an older version
- id: node-name-changed
  severity: warning
  title: Its node is named after the container, which is a new one
- id: peer-recreated
  severity: neutral
  title: It kept running while another service was replaced
- id: network-disconnected
  severity: error
  title: It runs without a network that it was made for
- id: variable-not-set
  severity: warning
  title: A variable of the compose file has no value

# Its limits and restrictions
- id: memory-limit
  severity: neutral
  title: It has a memory limit
- id: cpu-limit
  severity: neutral
  title: It has a CPU limit
- id: cpu-limit-low
  severity: neutral
  title: Its CPU limit is very low
- id: pids-limit
  severity: neutral
  title: It has a process limit
- id: nofile-limit
  severity: neutral
  title: It has a limit of open files
- id: nofile-limit-low
  severity: neutral
  title: It may open few files
- id: shm-limit
  severity: neutral
  title: Its /dev/shm is smaller than the default of 64m
- id: capabilities-dropped
  severity: neutral
  title: It runs without some capabilities
- id: user-set
  severity: neutral
  title: It runs as another user than the image's
- id: read-only-rootfs
  severity: neutral
  title: Its root file system is read-only
- id: read-only-mount
  severity: neutral
  title: A mount is read-only
- id: mount-over-workdir
  severity: neutral
  title: A folder of the host hides its working directory
- id: shares-network-namespace
  severity: neutral
  title: It shares the network of another container
- id: healthcheck-port-not-exposed
  severity: neutral
  title: Its health check uses a port that it does not expose

# The paths that its errors name
- id: folder-is-mount
  severity: warning
  title: A folder of the host is mounted where the program expects a file
- id: denied-in-image
  severity: warning
  title: The denied path is in the image
- id: denied-on-mount
  severity: warning
  title: The denied path is on a mount
- id: missing-in-image
  severity: warning
  title: A missing file belongs in the image
- id: missing-in-mount
  severity: warning
  title: A missing file belongs on a mount

# Its connections
- id: healthcheck-asks-other-port
  severity: warning
  title: Its health check uses a port on which it does not listen
- id: published-port-on-loopback
  severity: warning
  title: It publishes a port but listens on localhost only
- id: peer-host-gateway
  severity: warning
  title: It connects to the host by a name that this engine does not define
- id: peer-unknown-host
  severity: warning
  title: It connects to a host that is not a service of this stack
- id: peer-is-self
  severity: warning
  title: It connects to its own container (localhost)
- id: peer-address-changed
  severity: warning
  title: It connects to an address that has since gone to another service
- id: peer-listens-elsewhere
  severity: warning
  title: It connects to a port on which the service does not listen
- id: peer-replaced-since
  severity: neutral
  title: It failed to connect to a service that was replaced afterwards
- id: gave-up-before-peer
  severity: warning
  title: It gave up before its dependency was ready, and was not restarted
- id: gave-up-early
  severity: warning
  title: It gave up soon after its dependency was started
- id: peer-came-up
  severity: neutral
  title: It failed to connect only until the service was ready
- id: peer-was-starting
  severity: neutral
  title: It failed to connect only while the service was starting
- id: peer-port-not-exposed
  severity: warning
  title: It connects to a port that the service does not expose
- id: peer-refuses
  severity: warning
  title: It is refused by a service that has long been running
- id: peer-not-running
  severity: warning
  title: It connects to a service that does not run
- id: peer-listens-on-loopback
  severity: warning
  title: The service listens on localhost only
- id: peer-no-shared-network
  severity: warning
  title: It connects to a service that is on other networks
- id: peer-not-as-set
  severity: warning
  title: It connects to localhost, though its settings name a service
