@testable import TriageCLI
import TestSupport

/// A saved compose project "shop" with Weaviate nodes and their clients.
struct WeaviateStack {
  static let image = "semitechnologies/weaviate:1.32.5"

  var files: [String: String] = [:]
  var containers: [String] = []

  /// Adds a running container that mounts a volume at Weaviate's data path.
  mutating func run(_ service: String, volume: String, isOneOff: Bool = false) {
    let name = isOneOff ? "shop-\(service)-run-0a1b2c3d4e5f" : "shop-\(service)-1"
    containers.append(
      """
      {"Id":"\(name)","Name":"/\(name)","Created":"\(MadeStack.time(0))",
      "Mounts":[{"Type":"volume","Name":"\(volume)","Destination":"/var/lib/weaviate","RW":true}],
      "Config":{"Image":"\(Self.image)","Labels":{"com.docker.compose.service":"\(service)",
      "com.docker.compose.project":"shop","com.docker.compose.oneoff":"\(isOneOff)"}},
      "State":{"Status":"running","Running":true,"StartedAt":"\(MadeStack.time(0))"}}
      """)
  }

  mutating func respond(_ service: String, _ name: String, _ status: Int, _ body: String = "") {
    files["api/\(service)/\(name).status"] = "\(status)\n"
    files["api/\(service)/\(name).json"] = body
  }

  /// Logs a line every five seconds for a minute.
  mutating func keepLogging(_ service: String, _ line: String) {
    for second in stride(from: 5, through: 60, by: 5) {
      files["logs/\(service).log", default: ""] += "\(MadeStack.time(second)) \(line)\n"
    }
  }

  /// The JSON report, as text.
  func report() throws -> String {
    let folder = try TemporaryFolder()
    if !containers.isEmpty {
      try folder.write("inspect.json", "[\(containers.joined(separator: ","))]")
    }
    for (path, text) in files { try folder.write(path, text) }
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [folder.path, "--format", "json"]).output
    }
  }
}
