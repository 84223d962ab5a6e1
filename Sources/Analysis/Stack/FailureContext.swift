import Basics
import ComposeFile
import Findings
import StackModel

/// The compose settings related to a decisive line.
struct FailureContext {
  let model: Stack

  private static let maxSentences = 3

  /// Failure classes that a mount can cause.
  private static let ofFiles: Set<FailureClass> = [
    .pathNotPermitted, .fileMissing, .diskFull, .dataVersion, .dataDamaged, .dataLocked,
  ]
  /// Failure classes that a wrong address can cause.
  private static let ofAddresses: Set<FailureClass> = [
    .connectionRefused, .nameNotResolved, .peerUnreachable, .wrongCredentials, .protocolMismatch,
  ]

  /// Failure classes that an image version can cause.
  private static let ofVersions: Set<FailureClass> = [
    .dataVersion, .programBug, .protocolMismatch, .wrongPlatform, .moduleMissing,
    .startCommandBroken,
  ]

  /// One sentence for each related setting.
  func sentences(for line: DecisiveLine) -> [String] {
    guard let service = model.service(named: line.service) else { return [] }
    let words = Set(line.objects + Self.words(in: line.evidence.text)).filter { $0.count > 2 }
    var sentences = service.environment.filter { Self.isMeant($0, by: words) }
      .map { "\($0.name) is set in \($0.origin)." }
    if let image = service.image, line.failureClass.map(Self.ofVersions.contains) ?? false {
      sentences.append("The image is \(image.value), \(image.origin).")
    }
    let mounts = service.volumes.filter { mount in
      words.contains { $0.isWithin(mount.target) }
    }
    let isOfFiles = line.failureClass.map(Self.ofFiles.contains) ?? false
    sentences += (mounts.isEmpty && isOfFiles ? service.volumes : mounts).map { mount in
      "\(mount.target) is \(mount.source ?? "a volume without a name"), \(mount.origin)."
    }
    sentences += service.ports.compactMap { port in
      guard let published = port.published?.lowerBound,
        words.contains(where: { $0 == "\(published)" || $0.hasSuffix(":\(published)") })
      else { return nil }
      return "Port \(published) is published in \(port.origin)."
    }
    if sentences.isEmpty, line.failureClass.map(Self.ofAddresses.contains) ?? false {
      let others = model.project.services.filter { $0.name != service.name }
      sentences = others.flatMap { other in
        other.environment.filter { Self.isMeant($0, by: words) }
          .map { "\($0.name) of \(other.name) is set in \($0.origin)." }
      }
      let addresses = Set(model.connections(of: service).map(\.host.setting.name))
      sentences += service.environment.filter { addresses.contains($0.name) }
        .map { "\($0.name) says where it connects, \($0.origin)." }
    }
    return Array(sentences.prefix(Self.maxSentences))
  }

  /// Whether a line contains a variable's name or a distinctive part of its value.
  ///
  /// A word is distinctive if it has punctuation: `10.0.0.2:5432` in `dial tcp 10.0.0.2:5432`.
  private static func isMeant(_ variable: EnvironmentVariable, by words: Set<String>) -> Bool {
    words.contains(variable.name)
      || words.contains { word in
        word.contains { !$0.isLetter && !$0.isNumber } && variable.value.contains(word)
      }
  }

  private static func words(in text: String) -> [String] {
    let marks: Set<Character> = ["\"", "'", "`", ",", ";", "(", ")", "[", "]", "{", "}", "="]
    let words = text.split { $0.isWhitespace || marks.contains($0) }
    return words.flatMap { word -> [String] in
      let isSentenceEnd = word.last == "." || word.last == ":"
      let whole = String(isSentenceEnd ? word.dropLast() : word)
      let parts = [whole] + whole.split(separator: "/").map(String.init)
      // The same address by its other name.
      return parts
        + parts.filter { $0.hasPrefix("127.0.0.1:") }.map { "localhost:" + $0.dropFirst(10) }
    }
  }
}
