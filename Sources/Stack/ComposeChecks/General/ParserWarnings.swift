import Basics
import ComposeFile
import Findings
import StackModel

/// Reports the parser's warnings: what compose rejects, and what was not read.
struct ParserWarnings: ComposeCheck {
  func findings(in stack: Stack) -> [Finding] {
    var groups: [(id: String, warnings: [ComposeWarning])] = []
    var indexByKey: [String: Int] = [:]
    for warning in stack.project.warnings {
      guard let id = Self.id(for: warning.kind) else { continue }
      let key = "\(id) \(warning.service ?? "")"
      if let index = indexByKey[key] {
        // An anchor that several services use is written once.
        if !groups[index].warnings.contains(where: { $0.hasSameLocation(as: warning) }) {
          groups[index].warnings.append(warning)
        }
      } else {
        indexByKey[key] = groups.count
        groups.append((id, [warning]))
      }
    }
    return groups.map { Self.finding($0.id, $0.warnings) }
  }

  /// Variables and missing env_files have checks of their own.
  private static func id(for kind: ComposeWarning.Kind) -> String? {
    switch kind {
    case .unreadable: "compose/file-unreadable"
    case .keyTwice: "compose/key-twice"
    case .unknownKey: "compose/key-unknown"
    case .wrongType: "compose/value-type"
    case .wrongValue: "compose/value-invalid"
    case .reference: "compose/reference-missing"
    case .noServices: "compose/no-services"
    case .notRead: "compose/not-checked"
    case .variable, .fileMissing: nil
    }
  }

  private static func finding(_ id: String, _ warnings: [ComposeWarning]) -> Finding {
    let first = warnings[0]
    let more = warnings.count == 1 ? "" : " (and \(warnings.count - 1) more)"
    let remedies = warnings.prefix(Finding.maxSamples).map(\.remedy).distinct()
    let isRefused = first.kind != .notRead
    return Finding(
      id: id, kind: .compose, severity: isRefused ? .error : .info,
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
