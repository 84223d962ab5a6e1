import Basics
import Docker
import Findings
import Intake
import LogStream

/// Reads the end of a log again, for the lines of a message that the analysis has not kept.
extension ObservedStack {
  private static let maxTailBytes: Int = 64 << 10
  private static let maxMessageLines: Int = 120

  /// The last occurrence of an error, with the names and indented lines that are listed around it.
  func message(of line: DecisiveLine) -> [String] {
    let wanted = String(line.evidence.text.trimmingBlanks.prefix(120))
    let lines = tail(of: line.service, in: line.evidence.source)
    guard let index = lines.lastIndex(where: { text in text.containsBytes(of: wanted) }) else {
      return [line.evidence.text]
    }
    func isListed(_ text: String) -> Bool { text.first == " " || text.isVariableName }
    let above = lines[...index].suffix(Self.maxMessageLines)
    let start = above.lastIndex { text in !isListed(text) } ?? above.startIndex
    let below = lines[(index + 1)...].prefix(Self.maxMessageLines).prefix(while: isListed)
    return Array(lines[start...index] + below)
  }

  /// The bytes of a service's log; empty if it is not at hand.
  func log(of service: String) -> [UInt8] {
    let source = logs.first { log in log.service == service }?.sources.last
    return source.flatMap(evidence.readFile) ?? []
  }

  /// The last lines of a service, without the prefixes of Compose and the engine.
  func tail(of service: String, in source: String? = nil) -> [String] {
    let path = source ?? logs.first { log in log.service == service }?.sources.last
    let bytes = path.flatMap { path in evidence.readLog(path, Self.maxTailBytes) } ?? []
    let isShared = logs.contains { log in log.service != service && log.sources.contains(path ?? "")
    }
    let text = EngineMessage.withoutColours(String(decoding: bytes, as: UTF8.self))
    return text.split(whereSeparator: \.isNewline).compactMap { whole in
      var line = whole
      let prefix = line.prefix { character in character.isAlphanumeric(or: "_.-") }
      let rest = line[prefix.endIndex...].drop { character in character == " " }
      if !prefix.isEmpty, rest.first == "|" {
        let name = String(prefix)
        let writer =
          ContainerServices.service(of: name, in: project) ?? ContainerName.service(from: name)
        guard writer == service || !isShared else { return nil }
        line = rest.dropFirst(2)
      }
      let stamp = line.prefix { character in character != " " }
      return String(
        Timestamp(rfc3339: String(stamp)) == nil ? line : line.dropFirst(stamp.count + 1))
    }
  }

  /// The other failing services whose first error is the same one, about the same objects.
  func services(sharing line: DecisiveLine) -> [String] {
    let identity = line.identity
    return decisive.values.filter { other in
      other.service != line.service && failing.contains(other.service)
        && other.objects == line.objects && other.identity == identity
    }.map(\.service).sorted()
  }
}
