package import Findings
package import Basics
import Essentials
import Interpretation
package import Redaction
package import Rules

/// The file that `scan` writes and `merge` reads: log parts and input errors.
package struct PartFile: Codable {
  /// The format version; `EarlierPart` reads version 2.
  package static let version = 3

  private struct Part: Codable {
    var name: LogName
    var offset: Int
    var files: [LogPart.File]
    var matcher: MatcherPart
    /// By container; nil in version 2.
    var activities: [String: Activity]?
  }

  /// An input that was not used.
  package struct UnusedInput: Codable, Hashable {
    package var path: String
    package var format: String
    package var note: String
    package var bytes: Int

    package init(_ input: InputSummary) {
      (path, format, note, bytes) = (input.path, input.format, input.note ?? "", input.bytes)
    }
  }

  private var version = PartFile.version
  /// The digest of the signatures that the logs were compared with.
  package private(set) var patterns: String
  package private(set) var refused: [UnusedInput]
  package private(set) var problems: [String]
  private var parts: [Part]
  /// Nil without secrets, and in the parts of 0.3.0 and earlier.
  private var hashes: [PartSecrets]?

  package init(
    _ parts: [LogPart], patterns: String, refused: [UnusedInput] = [],
    problems: [String] = [], secrets: [PartSecrets] = []
  ) {
    hashes = secrets.isEmpty ? nil : secrets
    self.patterns = patterns
    self.refused = refused
    self.problems = problems
    self.parts = parts.map { part in
      Part(
        name: part.name, offset: part.offset, files: part.files,
        matcher: MatcherPart(part.matcher), activities: part.activities)
    }
  }

  /// What each scan behind this file has found to be secret.
  package var secrets: [PartSecrets] { hashes ?? [] }

  /// Notes the secrets of the scan, so that a merge hides them in the other parts too.
  package mutating func noteSecrets(of redaction: PartRedaction) throws(PlainError) {
    hashes = redaction.secrets(after: try bytes(nil)).map { found in [found] }
  }

  /// The parts as values that merge.
  package func logs(_ index: RuleIndex) -> [LogPart] {
    let interpreter = version == 2 ? TextInterpreter(index) : nil
    return parts.map { coded in
      var part = LogPart(coded.name, offset: coded.offset, index)
      part.files = coded.files
      part.matcher = coded.matcher.matcher(index)
      part.activities = (coded.activities ?? [:]).mapValues { stored in
        var activity = stored
        if let interpreter {
          activity.completeFailures { EarlierPart.interpret(&$0, by: interpreter) }
        }
        return activity
      }
      return part
    }
  }

  /// Messages on what merging loses because the patterns changed since the scan.
  package func losses(_ index: RuleIndex, patterns here: String) -> [String] {
    guard patterns != here else { return [] }
    var gone: [String: Int] = [:]
    for part in parts { gone.merge(part.matcher.unknown(to: index)) { $0 + $1 } }
    let lines = gone.sorted { $0.key < $1.key }.map { id, count in
      "the signature \(id) is gone, and with it what it found (\(count) records)"
    }
    return ["scanned with other patterns: what only newer ones know is not found in it"] + lines
  }

  // MARK: Encoding

  /// One line of JSON with sorted keys, without secrets unless `redaction` is nil.
  package func bytes(_ redaction: PartRedaction?) throws(PlainError) -> [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    do {
      let json = Array(try encoder.encode(self))
      var redaction = redaction
      return (redaction?.redacted(json) ?? json) + [UInt8(ascii: "\n")]
    } catch {
      throw PlainError("cannot be written: \(error)")
    }
  }

  package init(bytes: [UInt8]) throws(PlainError) {
    struct Head: Decodable {
      var version: Int
    }
    struct Earlier: Decodable {
      var parts: [EarlierPart]
    }
    let data = Data(bytes)
    guard let head = try? JSONDecoder().decode(Head.self, from: data) else {
      throw PlainError("not a part that logtriage scan wrote")
    }
    guard (2...Self.version).contains(head.version) else {
      throw PlainError(
        "of form \(head.version), this program reads \(Self.version); scan the logs again")
    }
    let damaged = PlainError("damaged: scan the logs again")
    do {
      self = try JSONDecoder().decode(PartFile.self, from: data)
      let earlier = version == 2 ? try JSONDecoder().decode(Earlier.self, from: data).parts : []
      for (index, part) in zip(parts.indices, earlier) { parts[index].activities = part.activities }
    } catch {
      throw damaged
    }
    for part in parts where part.activities?.values.allSatisfy(\.isPlausible) != true {
      throw damaged
    }
  }
}
