import Docker
import Failures
import Findings
import Interpretation
import LogStream

/// Turns what Compose itself has written into the activity of services.
extension StackTimelines {
  /// Moves each exit to the activity of its service.
  ///
  /// Compose v1 writes `db_1 | …` before a line and `shop_db_1 exited with code 1` after the last.
  static func withExits(_ activities: [String: Activity]) -> [String: Activity] {
    var result = activities
    for (name, activity) in activities where !activity.hasRecords {
      let suffixes = name.indices.filter { name[$0] == "_" }.map { String(name[$0...].dropFirst()) }
      guard let service = suffixes.first(where: { activities[$0]?.hasRecords == true }) else {
        continue
      }
      result[service]?.append(activity)
      result[name] = nil
    }
    return result
  }

  /// The activity of compose's own output, with every line as a candidate; nil without output.
  static func activity(of outputs: [(path: String, bytes: [UInt8])]) -> Activity? {
    var activity = Activity()
    let interpreter = TextInterpreter()
    for output in outputs {
      let lines = output.bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
      let hasFailed =
        EngineMessage.list(output: output.bytes).contains(where: \.isFailure)

      // What build tools print is no symptom once the build has gone on.
      let passed = hasFailed ? nil : lines.lastIndex(where: EngineMessage.isProgress)
      for (number, line) in lines.enumerated().dropFirst(passed ?? 0) where !line.isEmpty {
        Array(line).withUnsafeBytes { text in
          let event = interpreter.event(of: ByteText(text), source: output.path) { record in
            (record.line, record.level, record.message) = (number + 1, nil, record.text)
          }
          activity.take(event)
        }
      }
    }
    return outputs.isEmpty ? nil : activity
  }
}
