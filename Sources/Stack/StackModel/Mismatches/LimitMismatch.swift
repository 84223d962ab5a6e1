import ComposeFile
import Docker
package import Findings

/// A limit of a service that is below what its program may take, or that is used up.
package struct LimitMismatch: Sendable {
  enum Kind: Sendable {
    case heap(HeapLimit, containerLimit: Sourced<Int>)
    case memory(LimitUse)
    case openFiles(LimitUse)
    case space(DiskSpace, path: String)
  }

  package let service: String
  let kind: Kind

  /// The id of the finding on a heap that is larger than its container's limit.
  package static let heapID: String = "compose/heap-above-memory-limit"
  /// The share of a limit from which it counts as used up.
  private static let fullShare = 0.9

  static func all(in stack: Stack) -> [LimitMismatch] {
    let written = stack.services.compactMap { service -> LimitMismatch? in
      guard let limit = service.memoryLimit, limit.value > 0, let heap = service.heapLimit,
        heap.bytes >= limit.value
      else { return nil }
      return LimitMismatch(service: service.name, kind: .heap(heap, containerLimit: limit))
    }
    let observed = stack.engine.checked.flatMap { container, check in
      var kinds: [Kind] = check.paths.sorted { $0.key < $1.key }.compactMap { path, result in
        result.space.flatMap { $0.isFull ? .space($0, path: path) : nil }
      }
      if let use = check.memory, use.share >= fullShare { kinds.append(.memory(use)) }
      if let use = check.openFiles, use.share >= fullShare { kinds.append(.openFiles(use)) }
      return kinds.map { LimitMismatch(service: container.service, kind: $0) }
    }
    return written + observed
  }

  /// The finding of a mismatch that the compose file alone shows; nil for one that a check saw.
  package var writtenFinding: Finding? {
    guard case .heap(let heap, let limit) = kind else { return nil }
    let size = RuntimeSize.text(limit.value)
    return Finding(
      id: Self.heapID, kind: .compose, severity: .warning,
      title: "\(heap.name) allows \(RuntimeSize.text(heap.bytes)), the container \(size)",
      proves: "The program grows past the container's limit before it frees or refuses anything, "
        + "and the kernel kills it: exit 137 and nothing in its log.",
      subject: .service(service),
      samples: [heap.evidence, limit.origin.evidence(text: "memory: \(size)")].compactMap { $0 },
      values: ["heap": ["\(heap.bytes)"], "limit": ["\(limit.value)"]])
  }
}
