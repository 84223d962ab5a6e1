product: flink
images: [flink, apache/flink]
ready:
  - 'Rest endpoint listening at'
  - 'Successful registration at resource manager'
refuses:
  - says: 'Could not resolve ResourceManager address {address}, retrying in {}'
    class: connection-refused
    object: jobmanager.rpc.address
    means: The task manager does not reach the job manager.
    fix: Set jobmanager.rpc.address to the service name of the job manager in FLINK_PROPERTIES of both.
    source: apache/flink flink-runtime TaskExecutor.java
  - says: 'Could not acquire the minimum required resources'
    class: limit-reached
    object: taskmanager.numberOfTaskSlots
    means: The job needs more slots than the task managers have.
    fix: Raise taskmanager.numberOfTaskSlots, start more task managers, or lower the parallelism.
    source: apache/flink flink-runtime DeclarativeSlotPoolBridge.java
  - says: 'Plugin {name} does not exist. Exiting.'
    class: module-missing
    object: '{name}'
    means: The plugin of ENABLE_BUILT_IN_PLUGINS is not in this version of the image.
    fix: Write the name of the jar as it stands below /opt/flink/opt.
    source: apache/flink-docker docker-entrypoint.sh @dev-master
harmless:
  - says: 'WARNING: Running as root user is not recommended.'
    why: It runs.
  - says: 'glibc will be used instead.'
    why: It runs with another memory allocator.
