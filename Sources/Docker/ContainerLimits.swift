/// The resource limits of a container; nil means unlimited.
package struct ContainerLimits: Equatable, Sendable {
  /// One `ulimit`.
  package struct Ulimit: Equatable, Sendable {
    package var name: String
    package var soft: Int
  }

  /// Bytes.
  package var memory: Int?
  /// Processor cores, from NanoCpus or quota and period.
  package var processors: Double?
  package var processes: Int?
  /// Bytes of `/dev/shm`; the engine's default is 64 MiB.
  package var sharedMemory: Int?
  package var ulimits: [Ulimit] = []
}
