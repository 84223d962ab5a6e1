# The states of Compose and the faults in operation, which no cause file describes.
#
# summary: for `logtriage explain`. class: that of a fault's failure.
# cause: the id under which a fault is reported, if it is not its own.
- id: compose/file-refused
  summary: Compose refuses the project's files, so it starts and changes nothing
- id: compose/not-started
  summary: The project, or a service of it, has no container
- id: compose/profile-inactive
  summary: A service is started only with a profile that is not active
- id: compose/image-missing
  summary: The engine does not have an image and cannot pull it
- id: compose/external-missing
  summary: A network or volume that the file declares external does not exist
- id: compose/name-taken
  summary: Another container has the name that container_name asks for
- id: compose/build-failed
  summary: A step of a Dockerfile failed, or the build lacks its files
- id: compose/not-recreated
  summary: The files were edited, and the container still has the old settings
- id: compose/data-mount-added
  summary: A server was recreated with a new mount on its data folder, so it may have started empty
- id: compose/image-outdated
  summary: A container runs an image that is older than its source files
- id: compose/orphan
  summary: A container belongs to a service that the files no longer have
- id: compose/job-failed
  summary: A service that others wait for ended with an error
- id: compose/changed
  summary: A file or an image differs from the last state in which the service worked
- id: compose/image-upgraded
  summary: The failure began when the service got another version of its image
- id: compose/packages-updated
  summary: A rebuild gave the service other versions of its packages or its runtime
- id: compose/health-check-fails
  summary: A service logs no error, and its health check fails with a message
- id: app/name-misspelt
  summary: The code uses a name that nothing defines, and the project has exactly one similar name
- id: reading/process-stopped
  summary: A signal has stopped a process, while the engine lists it as running
  class: peer-unreachable
- id: reading/lock-held
  summary: Sessions of a database wait for a lock that another session holds
  class: data-locked
- id: reading/fallen-silent
  summary: A service runs, and no longer does the work that it used to log
  class: program-bug
- id: reading/requests-wait
  summary: Connections reach a server, which does not accept or read them
  class: peer-unreachable
- id: reading/connections-held
  summary: One client holds most of the connections that a server allows
  class: limit-reached
- id: reading/connections-used-up
  summary: A server refuses connections, and it is unknown what the open connections do
  class: limit-reached
- id: reading/files-leak
  summary: A program opens files or connections and does not close them
  class: limit-reached
  cause: app/descriptor-leak
- id: reading/files-used-up
  summary: A program ran out of descriptors, and what it keeps open was not readable
  class: limit-reached
- id: reading/processes-pile-up
  summary: Processes or threads have piled up to the container's limit
  class: limit-reached
  cause: docker/pids-limit
- id: reading/throttled
  summary: A service that used to keep up now needs more CPU than its limit allows
  class: limit-reached
  cause: docker/cpu-starved
- id: reading/memory-grows
  summary: Each run works for about as long, and is then killed for its memory
  class: out-of-memory
  cause: docker/oom-killed
- id: reading/crash-at-same-input
  summary: A program crashed amid its work, and now does so at each start
  class: program-bug
- id: reading/stale-pid-file
  summary: A program does not start because of a file that an earlier run left
  class: data-locked
  cause: failure/data-locked
- id: reading/timeouts-over
  summary: Requests timed out for a while, and succeed again
  class: peer-unreachable
  cause: nginx/upstream-timeout
