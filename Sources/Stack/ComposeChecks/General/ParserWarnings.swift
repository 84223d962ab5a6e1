import ComposeFile
import Findings
import StackModel

/// Reports the parser's warnings: what compose rejects, and what was not read.
struct ParserWarnings: ComposeCheck {
  static let unreadable = CheckRule(
    "compose/file-unreadable", "A compose file is not valid YAML, so compose reads nothing of it.")
  static let keyTwice = CheckRule(
    "compose/key-twice", "A key is written twice in one place, which compose refuses.")
  static let unknownKey = CheckRule(
    "compose/key-unknown", "Compose does not know a key: it is misspelt, or indented wrongly.")
  static let wrongType = CheckRule(
    "compose/value-type",
    "A value has the wrong type, such as a string where compose expects a list.")
  static let wrongValue = CheckRule(
    "compose/value-invalid", "A value is not valid for its key.")
  static let reference = CheckRule(
    "compose/reference-missing",
    "An included file or an extended service is not there, or leads back to itself.")
  static let noServices = CheckRule(
    "compose/no-services", "The files describe no service.")
  static let notRead = CheckRule(
    "compose/not-checked", "A part of the files is not read here, so it is not checked.")
  static let rules = [
    unreadable, keyTwice, unknownKey, wrongType, wrongValue, reference, noServices, notRead,
  ]

  func findings(in stack: Stack) -> [Finding] {
    var groups: [(rule: CheckRule, warnings: [ComposeWarning])] = []
    var indexByKey: [String: Int] = [:]
    for warning in stack.project.warnings {
      guard let rule = Self.rule(for: warning.kind) else { continue }
      let key = "\(rule.id) \(warning.service ?? "")"
      if let index = indexByKey[key] {
        // An anchor that several services use is written once.
        if !groups[index].warnings.contains(where: { $0.hasSameLocation(as: warning) }) {
          groups[index].warnings.append(warning)
        }
      } else {
        indexByKey[key] = groups.count
        groups.append((rule, [warning]))
      }
    }
    return groups.map { Self.finding($0.rule, $0.warnings) }
  }

  /// Variables and missing env_files have checks of their own.
  private static func rule(for kind: ComposeWarning.Kind) -> CheckRule? {
    switch kind {
    case .unreadable: unreadable
    case .keyTwice: keyTwice
    case .unknownKey: unknownKey
    case .wrongType: wrongType
    case .wrongValue: wrongValue
    case .reference: reference
    case .noServices: noServices
    case .notRead: notRead
    case .variable, .fileMissing: nil
    }
  }

  private static func finding(_ rule: CheckRule, _ warnings: [ComposeWarning]) -> Finding {
    let first = warnings[0]
    let more = warnings.count == 1 ? "" : " (and \(warnings.count - 1) more)"
    var remedies: [String] = []
    for warning in warnings.prefix(Finding.maxSamples) where !remedies.contains(warning.remedy) {
      remedies.append(warning.remedy)
    }
    let isRefused = rule.id != notRead.id
    return Finding(
      id: rule.id, kind: .compose, severity: isRefused ? .error : .info,
      title: first.message + more,
      proves: ([isRefused ? "Compose refuses the whole file." : ""] + remedies)
        .filter { !$0.isEmpty }.joined(separator: " "),
      subject: first.service.map { .service($0) },
      samples: warnings.map { warning in
        Evidence(
          source: warning.file, line: warning.line, column: warning.column, text: warning.message)
      }, values: ["wanted": warnings.compactMap(\.wanted)])
  }
}

extension ComposeWarning {
  fileprivate func hasSameLocation(as other: ComposeWarning) -> Bool {
    file == other.file && line == other.line && column == other.column && message == other.message
  }
}
