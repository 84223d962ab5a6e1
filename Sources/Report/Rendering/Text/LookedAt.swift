import Basics
import Findings
import ReportModel

/// A summary of the inputs that a run read, skipped or lacked.
struct LookedAt {
  /// `3 logs (2,406 lines), the API of 3 nodes; 1 input not used`.
  let sentence: String

  init(_ report: TriageReport) {
    let used = report.inputs.filter(\.used)
    let logs = used.filter { $0.records > 0 }
    var read: [String] = []
    if !logs.isEmpty {
      let lines = logs.reduce(0) { $0.addingReportingOverflow($1.lines).partialValue }
      read.append(
        "\(Phrase.count(logs.count, "log")) (\(Phrase.count(lines, "line")))")
    }
    let nodes = Set(
      report.coverage.filter { $0.state == .present && $0.what.hasPrefix("api/") }
        .compactMap { $0.what.split(separator: "/").dropFirst().first })
    if !nodes.isEmpty { read.append("the API of \(Phrase.count(nodes.count, "node"))") }
    var byFormat: [String: Int] = [:]
    for input in used where input.records == 0 && !(input.path.hasPrefix("api/") && !nodes.isEmpty)
    {
      byFormat[input.format, default: 0] += 1
    }
    read += byFormat.sorted { $0.key < $1.key }.map { format, count in
      format == "other"
        ? Phrase.count(count, "other file") : count == 1 ? format : "\(format) (\(count) files)"
    }
    let isLogsOnly =
      !logs.isEmpty && read.count == 1
      && !report.coverage.contains(Coverage("inspect", .present))
    let unused = report.inputs.count - used.count
    let partial = used.count { !$0.damaged.isEmpty || !$0.skipped.isEmpty }
    let unseen = report.coverage.filter { $0.state != .present }.map(\.what)
    let parts: [String?] = [
      read.isEmpty ? "nothing that could be used" : read.joined(separator: ", "),
      isLogsOnly ? "no API answers, inspect or compose file" : nil,
      unused > 0 ? Phrase.count(unused, "input") + " not used" : nil,
      partial > 0 ? Phrase.count(partial, "input") + " partly read" : nil,
      unseen.isEmpty ? nil : "not there: " + unseen.listed(max: 6),
    ]
    sentence = parts.compactMap { $0 }.joined(separator: "; ")
  }
}

extension Coverage.State {
  /// `present`, `absent` or `not-observable`, as in the JSON report.
  var name: String {
    switch self {
    case .present: "present"
    case .absent: "absent"
    case .notObservable: "not-observable"
    }
  }

  /// Why it could not be observed; nil where it could.
  var reason: String? {
    guard case .notObservable(let why) = self, !why.isEmpty else { return nil }
    return why
  }
}
