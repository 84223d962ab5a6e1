import Findings
import JSON

extension EvidenceIntake {
  /// The engine's time just before `collect` read the logs; nil for any other input.
  ///
  /// Without it, the time since the last line of a quiet stack would be unknown.
  var engineTime: Timestamp? {
    let infos = files.filter { $0.path.split(separator: "/").last == "engine-info.json" }
    guard infos.count == 1, let bytes = try? infos[0].contents(limit: 1 << 20).bytes else {
      return nil
    }
    return JSONValue(bytes)?.members["SystemTime"]?.string.flatMap { Timestamp(rfc3339: $0) }
  }
}
