/// The resource limits of a container; nil means unlimited.
package struct ContainerLimits: Equatable, Sendable {
  /// Bytes.
  package var memory: Int?
  /// Processor cores, from NanoCpus or quota and period.
  package var processors: Double?
  package var processes: Int?
  /// Bytes of `/dev/shm`; the engine's default is 64 MiB.
  var sharedMemory: Int?

  /// The soft limit of open files, if one was set.
  package var openFiles: Int?
}
