extension ContainerInspection {
  /// The entries of the environment that have a value, in their order.
  package var assignments: [(name: String, value: String)] {
    environment.compactMap { entry in
      entry.firstIndex(of: "=").map { (String(entry[..<$0]), String(entry[$0...].dropFirst())) }
    }
  }
}
