import JSON

/// The CPU and memory usage of a running container, from `docker stats`.
package struct ContainerLoad: Equatable, Sendable {
  package var id: String
  /// Of one processor, as `12.34%`.
  package var processor: String
  /// Usage and limit: `1.1MiB / 64MiB`.
  package var memory: String
  /// Its processes and threads.
  var tasks: Int?

  /// Reads one JSON object a line, or Podman's list; containers that do not run are left out.
  package static func list(_ bytes: [UInt8]) -> [ContainerLoad] {
    let text = bytes.prefix(1 << 20)
    let objects =
      text.first == UInt8(ascii: "[")
      ? JSONValue(text)?.elements ?? [] : text.split(separator: 10).compactMap { JSONValue($0) }
    return objects.compactMap { object in
      guard let id = object["ID", "Container", "id"].text,
        let processor = object["CPUPerc", "CPU", "cpu_percent"].text,
        let memory = object["MemUsage", "mem_usage"].text,
        !processor.hasPrefix("--"), processor.utf8.count < 20, memory.utf8.count < 40
      else { return nil }
      let tasks = object["PIDs", "pids"].text.flatMap { Int($0) }
      return ContainerLoad(id: id, processor: processor, memory: memory, tasks: tasks)
    }
  }

  /// Fills in what the control group would have shown; the engine does not report throttling itself.
  package func add(to reading: inout ContainerReading, limits: ContainerLimits) {
    if let tasks, let limit = limits.processes {
      reading.tasks = LimitUse(used: tasks, limit: limit)
    }
    if let cores = limits.processors, let percent = Double(processor.dropLast()) {
      reading.throttledPercent = percent >= 90 * cores ? 100 : 0
    }
    let digits = memory.prefix { $0.isNumber || $0 == "." }
    let shift = ["K": 10, "M": 20, "G": 30][memory.dropFirst(digits.count).prefix(1).uppercased()]
    let bytes = Double(digits).flatMap { Int(exactly: ($0 * Double(1 << (shift ?? 0))).rounded()) }
    reading.memory = bytes.map { LimitUse(used: $0, limit: limits.memory ?? 0) }
  }
}
