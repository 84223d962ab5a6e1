package import Findings
package import LogStream
import Redaction

extension UnexplainedLines {
  /// One record with the level of a warning or above.
  package init(_ record: Record, source: String, signatures: [String]) {
    var writer = ShapeWriter()
    writer.write(record.message)
    self.init(
      shape: String(decoding: writer.bytes, as: UTF8.self), signatures: signatures,
      severity: record.level == .warning ? .warning : .error,
      sample: Evidence(record, source: source))
  }

  /// Joins the shapes of each template; the most severe and frequent come first.
  package static func templates(of all: [UnexplainedLines]) -> [UnexplainedLines] {
    let byShape = Dictionary(grouping: all) { Array($0.shape.utf8) }
    let shapes = byShape.keys.sorted { $0.lexicographicallyPrecedes($1) }
    let templates = ShapeClustering.groups(of: shapes).map { group in
      let members = group.members.flatMap { byShape[shapes[$0]] ?? [] }
      let none = UnexplainedLines(
        shape: group.text, count: 0, severity: .warning, sample: members[0].sample)
      return members.reduce(into: none) { sum, lines in sum.add(lines) }
    }
    return templates.sorted { left, right in
      (right.severity, right.count, left.shape) < (left.severity, left.count, right.shape)
    }
  }
}

extension Evidence {
  init(_ record: Record, source: String) {
    self.init(
      source: source, line: record.line, time: record.time.map(Timestamp.init(nanoseconds:)),
      text: record.text.withBytes { SecretCut.text($0, keeping: 0..<Self.maxTextLength) })
  }
}
