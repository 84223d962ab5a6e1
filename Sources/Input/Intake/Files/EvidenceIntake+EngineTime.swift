import Findings
import JSON

extension EvidenceIntake {
  /// The engine's time just before `collect` read the logs; nil for any other input.
  ///
  /// Without it, the time since the last line of a quiet stack would be unknown.
  var engineTime: Timestamp? {
    func members(of name: Substring) -> [String: JSONValue] {
      let named = files.filter { $0.path.split(separator: "/").last == name }
      guard named.count == 1, let bytes = try? named[0].contents(limit: 1 << 20).bytes else {
        return [:]
      }
      return JSONValue(bytes)?.members ?? [:]
    }
    // Podman describes its `host` but tells no time, so the time of the collection stands in.
    let info = members(of: "engine-info.json")
    let time = info["host"] == nil ? info["SystemTime"] : members(of: "manifest.json")["made"]
    return time?.string.flatMap { Timestamp(rfc3339: $0) }
  }
}
