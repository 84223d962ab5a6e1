import Analysis
import Basics
import Intake
import JSON
import Redaction

extension MCPTool {
  static let file = MCPTool("file") { call in
    try ToolTarget(call["target"], call).read { reading in
      let outline = StackOutline(reading.bundle.intake)
      let path = try MountedPath(call["path"] ?? "", of: call["service"], outline, reading)
      let first = max(1, call.arguments["line"]?.integer ?? 1)
      let lines = numberedLines(of: path, &reading).dropFirst(first - 1)
      var answer = ToolAnswer(sections: [
        .init(
          title: path.name, items: path.facts.map { reading.redactor.redact($0) },
          more: "name one of them"),
        .init(items: Array(lines), more: "call again with `line`"),
      ])
      if let refusal = path.refusal { answer.notes = ["The content is refused: \(refusal)."] }
      return answer
    }
  }

  /// The lines of a file without secrets, each behind its number.
  static func numberedLines(of path: MountedPath, _ reading: inout ToolTarget.Reading) -> [String] {
    reading.redactor.learn(file: path.name, path.bytes, isSecret: false)
    let bytes = reading.redactor.redact(file: path.name, path.bytes)
    let lines = bytes.splitAtLineFeeds()
    return lines.dropLast(lines.last?.isEmpty == true ? 1 : 0).enumerated().map {
      "\($0.offset + 1) | \(String(decoding: $0.element, as: UTF8.self))"
    }
  }
}
