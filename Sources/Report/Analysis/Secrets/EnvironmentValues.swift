import Basics
import ComposeFile
import Docker
import Findings
package import Intake
import JSON
package import Redaction

/// Applies `EnvironmentPolicy` to the env files of an input.
package struct EnvironmentValues {
  /// The paths of the env files, apart from templates.
  private let paths: Set<String>
  private let policy: EnvironmentPolicy
  private var lines: [String] = []
  private var values: [String] = []

  /// A shorter value would also be found in ordinary words.
  static let minSearchedBytes: Int = 8

  /// Nil for an input without env files.
  package init?(_ intake: EvidenceIntake) {
    let byName = SourcePolicy(nil)
    let hasFiles = intake.files.compactMap(\.projectFile).contains { file in
      file.role == .environment || byName.isEnvironment(file.path)
    }
    guard hasFiles else { return nil }
    let evidence = EvidenceReader(intake).evidence().0
    let sources = SourcePolicy(evidence.writtenProject)
    let texts = intake.projectTexts.filter { file, _ in
      sources.isEnvironment(file.path) && !SourcePolicy.isTemplate(file.path)
    }
    paths = Set(texts.flatMap { file, _ in [file.path, file.name] })
    policy = EnvironmentPolicy(evidence.writtenProject, names: evidence.containerNames) { path in
      evidence.readFile(path).map { bytes in String(decoding: bytes, as: UTF8.self) }
    }
    for (file, bytes) in texts {
      add(
        bytes.splitAtLineFeeds().map { line in String(decoding: line, as: UTF8.self) },
        of: file.path)
    }
    for change in (evidence.workspace?.difference?.changes ?? []).map(\.shown) {
      add(change.lines.map(\.text), of: change.name)
    }
  }

  /// Whether a path is that of an env file with real values.
  package func covers(_ path: String) -> Bool { paths.contains(path) }

  /// Adds present or former lines of a file, if it is an env file.
  mutating func add(_ texts: [String], of path: String) {
    guard covers(path) else { return }
    lines += texts
    values = (values + texts.compactMap(policy.secretValue)).distinct()
  }

  /// Teaches the lines, so that every quote of one is redacted, and the longer values for all texts.
  package func learn(into redactor: inout Redactor) {
    for line in lines {
      redactor.learn(line)
      redactor.learn(line: line, hiding: policy.secrets(in: line))
    }
    for value in values where value.utf8.count >= Self.minSearchedBytes {
      redactor.learn(secret: value)
    }
    // A watch redacts for the screen now, and for other people later.
    if !values.isEmpty { redactor.literals = redactor.literals ?? HiddenLiterals(.builtIn) }
    for value in values { redactor.literals?.add(repeated: Array(value.utf8)) }
  }

  /// Teaches the lines that a remedy would write; a new value that it proposes stays readable.
  func learn(proposed texts: [String], into redactor: inout Redactor) {
    let known = Set(lines.flatMap(policy.secrets))
    for text in texts {
      redactor.learn(line: text, hiding: policy.secrets(in: text).filter(known.contains))
    }
  }

  /// Teaches a setting that has a hidden value, in the form `NAME: value` in which settings are listed.
  func learn(setting name: String, value: String, into redactor: inout Redactor) {
    guard values.contains(value) else { return }
    let line = "\(name): \(value)"
    redactor.learn(line: line, hiding: [line.suffix(value.count)])
  }

  /// Hides the values and comments that are left in redacted lines of an env file.
  package func hidden(inFile text: String, by redactor: inout Redactor) -> String {
    var result = ""
    for line in Difference.lines(of: text) {
      var rest = line[...]
      for secret in policy.secrets(in: line) {
        result += rest[..<secret.startIndex] + redactor.hide(lines: String(secret))
        rest = rest[secret.endIndex...]
      }
      result += rest
    }
    return result
  }

  /// Hides the values that are left in the JSON of `docker inspect`, where variables are `"NAME=value"`.
  package func hidden(inInspection json: String, by redactor: inout Redactor) -> String {
    guard let document = JSONDocument(Array(json.utf8)) else { return redactor.hide(lines: json) }
    // Compose resolves the escapes of a value in double quotes, such as `\n`.
    let forms = values.flatMap { value in [value, JSONValue("\"\(value)\"".utf8)?.string ?? value] }
    let longestFirst = forms.distinct().sorted { one, other in one.count > other.count }
    let hidden = document.serialized { text in
      guard let value = longestFirst.first(where: { value in text.hasSuffix("=" + value) }) else {
        return text
      }
      return String(text.dropLast(value.count)) + redactor.hide(lines: value)
    }
    return String(decoding: hidden, as: UTF8.self)
  }
}

extension StackEvidence {
  /// The names of the containers, and of their services, images, projects and networks.
  var containerNames: [String] {
    engine.inspections.values.flatMap { container -> [String] in
      [container.name, container.service, container.image, container.project ?? ""]
        + container.networks.map(\.name)
    }
  }
}
