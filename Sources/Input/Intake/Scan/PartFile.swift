import Essentials
import Failures
import Findings
package import Rules
import Templates

/// The file that `scan` writes and `merge` reads: log parts and input errors.
package struct PartFile: Codable {
  /// The format version.
  ///
  /// Only optional fields are added, so that stored files open in later releases. A new version
  /// would need a migration.
  package static let version = 2

  private struct Part: Codable {
    var name: LogName
    var offset: Int
    var files: [LogPart.File]
    var spans: [Span]
    var matcher: MatcherPart
    /// The unmatched lines; the key's name is kept for compatibility.
    var loose: [String: UnmatchedLines]
    var restricted: [Restricted]
    /// Nil in files of earlier releases.
    var failures: [String: FailureTally]?
  }

  /// Earlier releases stored the counts by interval here, and not with the failures.
  private struct Span: Codable {
    var log: ServiceLog
    var troubles: IntervalCounts?

    private enum CodingKeys: CodingKey {
      case troubles
    }

    init(log: ServiceLog) { self.log = log }

    init(from decoder: any Decoder) throws {
      log = try ServiceLog(from: decoder)
      troubles = try decoder.container(keyedBy: CodingKeys.self)
        .decodeIfPresent(IntervalCounts.self, forKey: .troubles)
    }

    func encode(to encoder: any Encoder) throws { try log.encode(to: encoder) }
  }

  private struct Restricted: Codable {
    var container: String
    var signatures: [String]
    var lines: UnmatchedLines
  }

  /// An input that was not used.
  package struct UnusedInput: Codable, Hashable {
    package var path: String
    package var format: String
    package var note: String
    package var bytes: Int

    package init(path: String, format: String, note: String, bytes: Int) {
      self.path = path
      self.format = format
      self.note = note
      self.bytes = bytes
    }
  }

  private var version = PartFile.version
  /// The digest of the signatures that the logs were compared with.
  package private(set) var patterns: String
  package private(set) var refused: [UnusedInput]
  package private(set) var problems: [String]
  private var parts: [Part]

  package init(
    _ parts: [LogPart], _ index: RuleIndex, patterns: String, refused: [UnusedInput] = [],
    problems: [String] = []
  ) {
    self.patterns = patterns
    self.refused = refused
    self.problems = problems
    let ids = index.ids
    self.parts = parts.map { part in
      Part(
        name: part.name, offset: part.offset, files: part.files,
        spans: part.spans.map { Span(log: $0) },
        matcher: MatcherPart(part.matcher), loose: part.unmatched,
        restricted: part.restricted.map { errors in
          Restricted(
            container: errors.container, signatures: errors.signatures.map { ids[$0] },
            lines: errors.lines)
        }, failures: part.failures)
    }
  }

  /// The parts as values that merge.
  package func logs(_ index: RuleIndex) -> [LogPart] {
    let numbers = Dictionary(uniqueKeysWithValues: index.ids.enumerated().map { ($1, $0) })
    return parts.map { coded in
      var part = LogPart(coded.name, offset: coded.offset, index)
      part.files = coded.files
      part.matcher = coded.matcher.matcher(index)
      part.unmatched = coded.loose
      part.failures = coded.failures ?? [:]
      part.add(coded.spans.map(\.log))
      for span in coded.spans {
        guard let troubles = span.troubles else { continue }
        part.failures[span.log.service]?.activity.intervals = troubles
      }
      part.restricted = coded.restricted.map { errors in
        LogPart.Restricted(
          container: errors.container, signatures: errors.signatures.compactMap { numbers[$0] },
          lines: errors.lines)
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

  /// Why a file is no part file.
  package struct Unreadable: Error {
    package var reason: String

    package init(reason: String) {
      self.reason = reason
    }
  }

  /// One line of JSON with sorted keys, without secrets unless `redaction` is nil.
  package func bytes(_ redaction: PartRedaction?) throws(Unreadable) -> [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    do {
      let json = Array(try encoder.encode(self))
      var redaction = redaction
      return (redaction?.redacted(json) ?? json) + [UInt8(ascii: "\n")]
    } catch {
      throw Unreadable(reason: "cannot be written: \(error)")
    }
  }

  package init(bytes: [UInt8]) throws(Unreadable) {
    struct Head: Decodable {
      var version: Int
    }
    let data = Data(bytes)
    guard let head = try? JSONDecoder().decode(Head.self, from: data) else {
      throw Unreadable(reason: "not a part that logtriage scan wrote")
    }
    guard head.version == Self.version else {
      throw Unreadable(
        reason: "of form \(head.version), this program reads \(Self.version); scan the logs again")
    }
    do {
      self = try JSONDecoder().decode(PartFile.self, from: data)
    } catch {
      throw Unreadable(reason: "damaged: scan the logs again")
    }
  }
}
