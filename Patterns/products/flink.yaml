product: flink
images: [flink, apache/flink]
rules:
  - role: ready
    match:
      - 'Rest endpoint listening at'
      - 'Successful registration at resource manager'
  - match: 'Could not resolve ResourceManager address {address}, retrying in {}'
    class: connection-refused
    object: jobmanager.rpc.address
    meaning: The task manager does not reach the job manager.
    fix: Set jobmanager.rpc.address to the service name of the job manager in FLINK_PROPERTIES of both.
    source: apache/flink flink-runtime TaskExecutor.java
  - match: 'Could not acquire the minimum required resources'
    class: limit-reached
    object: taskmanager.numberOfTaskSlots
    meaning: The job needs more slots than the task managers have.
    fix: Raise taskmanager.numberOfTaskSlots, start more task managers, or lower the parallelism.
    source: apache/flink flink-runtime DeclarativeSlotPoolBridge.java
  - match: 'Plugin {name} does not exist. Exiting.'
    class: module-missing
    object: '{name}'
    meaning: The plugin of ENABLE_BUILT_IN_PLUGINS is not in this version of the image.
    fix: Write the name of the jar as it appears under /opt/flink/opt.
    source: apache/flink-docker docker-entrypoint.sh @dev-master
  - match: 'WARNING: Running as root user is not recommended.'
    role: noise
    meaning: It runs.
  - match: 'glibc will be used instead.'
    role: noise
    meaning: It runs with another memory allocator.
