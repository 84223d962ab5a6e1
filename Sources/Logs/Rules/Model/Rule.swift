package import Findings
package import LogStream
package import Matching

/// Recognises a log line and says what it means: one entry of a file in `Patterns/`.
package struct Rule: Sendable {
  /// The meaning of a line that a rule matches.
  package enum Role: String, CaseIterable, Sendable {
    /// A finding: the rule has an `id`, is compared with every record, and its matches are counted.
    case signature
    /// The reason of a failure.
    case failure
    /// A few words that suggest a class of failure: `not writable`.
    case hint
    /// The program is ready from here on.
    case ready
    /// An error or warning of a healthy program.
    case noise
    /// Reports an end or a failure without its reason: `exiting`.
    case summary
    /// Says that the reason is elsewhere: `A complete log of this run can be found in`.
    case pointer
    /// A supervisor or runtime says that the program is dead: `entered FATAL state`.
    case givenUp = "given-up"
    /// Names a port that programs open whether they work or not: `metrics`.
    case sidePort = "side-port"
    /// An error that is compared with the project's files: the rule has `states`, and no id.
    case fileError = "file-error"

    /// Whether its templates match exactly, since their values are used as they stand.
    var isExact: Bool { self == .signature || self == .fileError }
  }

  /// The tool that prints a message when one of its commands fails.
  package enum Reporter: String, CaseIterable, Sendable {
    case docker, compose, build
  }

  /// Which text of a record the templates of a signature are searched in.
  package enum Scope: String, CaseIterable, Sendable {
    /// Message and error of a structured record; of any other record its whole text.
    case message
    /// The whole text of the record, escapes and all.
    case text
  }

  /// A condition on one field of a structured record.
  package struct FieldCondition: Sendable {
    package var field: String
    /// One of these must be found in the value.
    package var alternatives: [Template]
  }

  /// A rate below which the line means nothing.
  package struct Rate: Equatable, Sendable {
    package var count: Int
    /// In nanoseconds.
    package var within: Int64
  }

  /// Another line of the same container that must, or must not, follow.
  package struct Sequence: Sendable {
    /// One of these must, or none may, be found.
    package var templates: [Template]
    /// Whether the line must follow; else it must not.
    package var isWanted: Bool
    /// In nanoseconds.
    package var within: Int64
  }

  /// A pasted line that the rule must, or must not, match.
  package struct Example: Equatable, Sendable {
    package var text: String
    /// The 1-based line in the file.
    package var line: Int
  }

  /// The id of a signature; of any other rule its file and line, as `products/redis:12`.
  package var id: String
  package var role: Role
  /// The path of its file, for messages.
  package var file: String
  /// The 1-based line on which it begins.
  package var line: Int
  /// The product that writes the line; empty for a rule that belongs to none.
  package var product = ""
  /// Whether it holds for any program, and not only for its product.
  package var isGeneral = false
  /// Exact templates for a signature or a file error, and loose ones for any other role.
  package var match: [Template] = []
  /// The 1-based line of each template of `match`.
  var matchLines: [Int] = []
  package var versions: VersionRange?

  package var failureClass: FailureClass?
  /// What the fault is about: a literal, or the name of a placeholder in braces.
  package var object: String?
  /// The title of its finding; a rule without an id has that of its class by default.
  package var title = ""
  package var meaning: String?
  package var fix: String?
  /// The name of the shared steps that follow `fix`, which ends with the first of them.
  package var procedure: String?
  /// How to decide between the usual causes of the message.
  package var check: String?
  /// Nil for a message of a program in a container.
  package var reporter: Reporter?
  /// The rule does not apply to a line that has one of these.
  package var unless: [Template] = []
  /// Whether the fix is the usual guess for its class, which the stack at hand may rule out.
  package var isFixUsual = false
  /// The setting that holds the limit which the line reports as reached.
  package var settingToRaise: String?
  /// The change of mode that the program demands for the object, as chmod takes it: `go-rwx`.
  package var mode: String?
  package var statement: RuleStatement?
  package var source = ""
  package var matchExamples: [Example] = []
  package var noMatchExamples: [Example] = []

  // MARK: Signatures only

  package var severity = Severity.error
  package var proves = ""
  package var provesNot = ""
  package var condition: LoggedCondition?
  /// Ids of signatures that may match this one's examples too.
  package var also: [String] = []
  package var scope = Scope.message
  package var fields: [FieldCondition] = []
  /// The levels that a record may have; nil when that does not matter.
  package var levels: Set<Level>?

  /// Which placeholders become values; nil for all named ones.
  package var captures: Set<String>?
  /// Parts of service or image names, in lower case, to which it is restricted; empty for any.
  package var services: [String] = []
  /// Whether only the product itself writes the line.
  package var identifies = false
  /// Ids, and prefixes as `prefix/*`, of findings that this line shows to be over.
  package var ends: [String] = []
  /// Where a line names the thing that it is about; it then ends only lines about the same thing.
  package var about: [Template] = []
  package var rate: Rate?
  package var sequence: Sequence?
}

extension Rule {
  /// The `proves` text of its finding, including what it does not prove.
  package var claim: String {
    [proves, provesNot.isEmpty ? "" : "It does not prove: \(provesNot)"]
      .filter { !$0.isEmpty }.joined(separator: " ")
  }

  /// The lowest level at which its lines are written, by `where: level` or else by its examples.
  package var minLevel: Level? {
    if let level = levels?.min() { return level }
    var found: [Level] = []
    for example in matchExamples {
      ExampleLine.read(example.text) { if let level = $0.level { found.append(level) } }
    }
    return found.min()
  }

  /// A problem in its file; by default at its first line.
  package func problem(_ message: String, at line: Int? = nil) -> PatternProblem {
    PatternProblem(path: file, line: line ?? self.line, message: message)
  }
}
