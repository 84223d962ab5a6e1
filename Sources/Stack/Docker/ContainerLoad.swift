import JSON

/// The CPU and memory usage of a running container, from `docker stats`.
package struct ContainerLoad: Equatable, Sendable {
  package var id: String
  /// Of one processor, as `12.34%`.
  package var processor: String
  /// Usage and limit: `1.1MiB / 64MiB`.
  package var memory: String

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
      return ContainerLoad(id: id, processor: processor, memory: memory)
    }
  }
}
