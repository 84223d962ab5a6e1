import Basics
import ComposeFile
import Findings
import StackModel

/// Reports the parser's warnings: what compose rejects, and what was not read.
extension StackChecks {
  var parserWarnings: [Finding] {
    Dictionary(grouping: stack.project.warnings) { [Self.id(for: $0.kind), $0.service] }
      .compactMap { key, warnings in
        // An anchor that several services use is written once.
        key[0].map { id in Self.finding(id, warnings.distinct(by: \.evidence)) }
      }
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
      samples: warnings.map(\.evidence), values: ["wanted": warnings.compactMap(\.wanted)])
  }
}

extension ComposeWarning {
  fileprivate var evidence: Evidence {
    Evidence(source: file, line: line, column: column, text: message)
  }
}
