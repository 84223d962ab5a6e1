package import Findings

/// How a stack differs from the last state in which it worked; a part of `workspace.json`.
package struct Difference: Codable, Equatable, Sendable {
  /// The edit that takes a change of lines back.
  package struct Undo: Codable, Equatable, Sendable {
    /// The 0-based line of the present file at which `present` begins.
    package var start: Int
    /// Whole lines with their ends.
    package var present: String
    package var former: String

    package init(start: Int, present: String, former: String) {
      (self.start, self.present, self.former) = (start, present, former)
    }

    /// The edited file; nil if it does not have the present lines.
    package func applied(to file: [UInt8]) -> [UInt8]? {
      let lines = file.split(separator: 0x0A, omittingEmptySubsequences: false)
      guard lines.indices.contains(start) else { return nil }
      let rest = file[lines[start].startIndex...]
      guard rest.starts(with: present.utf8) else { return nil }
      return Array(file[..<rest.startIndex]) + Array(former.utf8)
        + Array(rest.dropFirst(present.utf8.count))
    }
  }

  /// Why a change is shown, and never taken back by `fix --apply`.
  package enum RevertObstacle: String, Codable, Sendable {
    case source, imageWithData, sameTag, imageGone, dataWritten, adoptedPassword, wholeFile
    case writtenByProgram, clusterNode, secret, job, otherData, protection
  }

  /// The form of a change that may be a typing error; an error that names it makes it one.
  package enum Mistake: String, Codable, Sendable {
    case spelling, syntax
    /// A misspelling that the rest of the project, or a warning of the program, shows to be one.
    case provenSpelling
  }

  /// Adjacent lines of a file, or an image, in which one service differs.
  package struct Change: Codable, Equatable, Sendable {
    /// What a report shows of it, without secrets.
    package var shown: RecentChange
    /// When the service got it.
    package var effective: Timestamp
    /// A saved bundle has it only for lines without a secret.
    package var undo: Undo?
    package var hold: RevertObstacle?
    /// Whether a part of its lines is hidden.
    package var isHidden: Bool = false
    /// Whether the stack was seen well with it, and the service at work.
    package var isProven: Bool = false
    package var mistake: Mistake?
    /// Whether the service has lost a mount by it, to which it could write while it worked.
    package var dropsMount: Bool?
    /// Whether a repair has made it.
    package var isOwn: Bool?
    /// For each service whose log shows which work fails: whether that has succeeded with it.
    package var succeeded: [String: Bool]?
    /// The services that an earlier analysis saw fail with the former text.
    package var failedBefore: [String]?

    package init(_ shown: RecentChange, effective: Timestamp) {
      (self.shown, self.effective) = (shown, effective)
    }

    /// The words that only the old or only the new lines have.
    package var changedWords: Set<String> {
      words(isAdded: true).symmetricDifference(words(isAdded: false))
    }

    package func words(isAdded: Bool) -> Set<String> {
      let lines = shown.lines.filter { $0.isAdded == isAdded && $0.setting != nil }
      return Set(lines.flatMap { Difference.words(in: $0.text) })
    }
  }

  /// Something that a service does since a change, and did not do while it worked.
  package struct Deviation: Codable, Equatable, Sendable {
    package var service: String
    /// A phrase that follows the service's name.
    package var phrase: String
    /// Its last line, with the time; the text is empty where lines are missing.
    package var line: Evidence
    package var first: Timestamp

    package init(service: String, phrase: String, line: Evidence, first: Timestamp) {
      (self.service, self.phrase, self.line, self.first) = (service, phrase, line, first)
    }
  }

  package var changes: [Change] = []
  package var departure: Deviation?

  /// The statuses that changes ask for, such as 404 for a route that was taken away.
  package var intendedStatuses: Set<Int> { Set(changes.compactMap(\.shown.newStatus)) }

  /// By service, one of each kind of line that comes with the refusals that a change asks for.
  package var announced: [String: [String]]?
  /// By service, one of each kind of complaint that it also logged in its good state.
  package var usualComplaints: [String: [String]]?
  /// The services that showed work in their good state; nil if unknown.
  package var provenServices: [String]?
  /// The services that ran to an end while they worked, or may have.
  package var jobs: [String]?
  /// The services of which a good state is known, and the files that git knows.
  package var comparedServices: [String] = []
  package var comparedFiles: [String] = []
  /// The present text of each changed file; a saved bundle has none.
  package var texts: [String: String] = [:]

  package init() {}

  /// Whether a service's message belongs to a refusal that a change asks for.
  package func announces(_ message: String, of service: String) -> Bool {
    Self.isAmong(message, announced?[service] ?? [])
  }

  /// Whether one of some lines has all words of a message.
  package static func isAmong(_ message: String, _ lines: [String]) -> Bool {
    lines.contains { line in
      let words = Self.words(in: message).filter { $0.allSatisfy(\.isLetter) }
      return !words.isEmpty && words.isSubset(of: Self.words(in: line))
    }
  }

  /// The lines of a text with their ends.
  package static func lines(of text: String) -> [String] {
    let parts = text.utf8.split(separator: 0x0A, omittingEmptySubsequences: false)
      .map { String(decoding: $0, as: UTF8.self) }
    return parts.dropLast().map { $0 + "\n" } + parts.suffix(1)
  }

  /// Words that many errors have, whatever they are about.
  private static let common: Set<String> = [
    "the", "and", "for", "not", "yes", "off", "true", "false", "error", "warn", "warning", "info",
    "log", "file", "http", "server", "name", "etc", "var", "usr", "lib", "get", "post", "debug",
  ]

  /// The words by which a line of a file and a line of a log are compared.
  package static func words(in text: String) -> Set<String> {
    let words = text.prefix(2000).lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "_" }
    return Set(words.filter { $0.count > 2 }.map(String.init)).subtracting(common)
  }
}

extension Difference.RevertObstacle {
  package var reason: String {
    switch self {
    case .source: "logtriage does not revert source code. Correct or revert it yourself."
    case .imageWithData:
      "The newer image may have migrated the data. Go back only with a backup from before it."
    case .sameTag: "The tag now means another image; docker tag gives it to the old one again."
    case .imageGone: "The engine no longer has the old image."
    case .dataWritten: "Data may have been written to the new mount. Save it before you go back."
    case .adoptedPassword: "The server has adopted the new password; give it to its clients."
    case .secret: "The former secret may have been revoked, so it is never restored."
    case .job: "A job reads this. With the former text it would repeat work that it has done."
    case .otherData:
      "The new value may name another data store. After a revert, data written there would be missing."
    case .wholeFile: "The whole file is new, gone or rewritten."
    case .writtenByProgram: "The program may have written this file itself."
    case .protection:
      "The change turns on a login, TLS or an access rule, so logtriage does not revert it."
    case .clusterNode: "The node may have stored this setting with its data."
    }
  }
}
