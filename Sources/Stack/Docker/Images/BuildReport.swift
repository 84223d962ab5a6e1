import Basics
package import Findings
import JSON

/// What the plain output of one build, and the configuration of its image, say about versions.
package struct BuildReport: Sendable {
  /// A `RUN` instruction; one that came from the cache has printed nothing.
  package struct Step: Sendable {
    package let command: String
    package fileprivate(set) var isCached: Bool = false
    package fileprivate(set) var contents: ImageContents = ImageContents()
  }

  package private(set) var steps: [Step] = []
  /// The ids under which the engine may know its image.
  package private(set) var digests: Set<String> = []
  /// The digest of the image's configuration.
  package private(set) var configuration: String?
  /// The runtimes of its base image.
  package private(set) var runtimes: ImageContents = ImageContents()
  private var layers: [(command: String, made: Timestamp)] = []

  private static let maxLines: Int = 20_000
  private static let maxLineBytes: Int = 16 << 10
  private static let digestLength: Int = 71

  /// A failed build has no image, so only its output may show the runtime.
  package init(_ log: [UInt8], hasFailed: Bool) {
    var positions: [Substring: Int] = [:]
    for bytes in log.split(separator: 0x0A).suffix(Self.maxLines) {
      let line = String(decoding: bytes.prefix(Self.maxLineBytes), as: UTF8.self)
      let words = line.split(separator: " ", maxSplits: 2)
      guard words.count > 1, line.first == "#" else { continue }
      if words[1].first == "[" {
        guard positions[words[0]] == nil, let start = line.firstRange(of: "] RUN ") else {
          continue
        }
        positions[words[0]] = steps.count
        steps.append(Step(command: String(line[start.upperBound...])))
      } else if let index = positions[words[0]] {
        if words[1] == "CACHED" { steps[index].isCached = true }
        guard words.count == 3, words[1].first?.isNumber == true else { continue }
        let text = words[2].trimmingBlanks
        let command = steps[index].command
        if !steps[index].contents.take(reported: text, by: command), hasFailed {
          noteRuntime(in: text)
        }
      } else if words.count == 3, ["exporting", "writing"].contains(words[1]) {
        noteDigest(in: words[2])
      }
    }
  }

  private mutating func noteRuntime(in line: String) {
    for runtime in Runtime.all { runtimes.add(runtime, runtime.version(shownIn: line)) }
  }

  private mutating func noteDigest(in text: Substring) {
    guard let start = text.firstRange(of: "sha256:"),
      text[start.upperBound...].prefix(64).allSatisfy(\.isHexDigit)
    else { return }
    let digest = String(text[start.lowerBound...].prefix(Self.digestLength))
    digests.insert(digest)
    if text.hasPrefix("config ") || text.hasPrefix("image ") { configuration = digest }
  }

  package mutating func take(configuration bytes: [UInt8]) {
    guard let json = JSONValue(bytes) else { return }
    runtimes = ImageContents(variables: json["config"]["Env"].texts)
    layers = json["history"].elements.compactMap { layer in
      let made = layer["created"].text.flatMap { text in Timestamp(rfc3339: text) }
      return made.map { time in (layer["created_by"].text ?? "", time) }
    }
  }

  /// When a step really ran; nil for one of a stage that is no part of the image.
  package func time(of step: Step) -> Timestamp? {
    layers.last { layer in layer.command.contains(step.command) }?.made
  }
}
