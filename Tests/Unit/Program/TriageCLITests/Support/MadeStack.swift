@testable import TriageCLI
import Foundation
import TestSupport

/// A saved compose project of a few containers, whose times are seconds after its creation.
struct MadeStack {
  private var containers: [String] = []
  var files: [String: String] = [:]

  static func time(_ second: Int) -> String {
    func two(_ number: Int) -> String { number < 10 ? "0\(number)" : "\(number)" }
    return "2026-01-01T10:\(two(second / 60)):\(two(second % 60)).000000000Z"
  }

  /// Adds a container; without an exit code it runs.
  mutating func add(
    _ service: String, image: String = "shop", created: Int = 0, started: Int = 0, exit: Int? = nil,
    restart: String = "no", restarts: Int = 0, project: String = "shop", mounting: String? = nil,
    restartingSince: Int? = nil, ended: Int? = nil, isPaused: Bool = false, address: String? = nil
  ) {
    let alive = isPaused ? "paused" : "running"
    let status = restartingSince != nil ? "restarting" : exit == nil ? alive : "exited"
    let network = address.map { #""NetworkSettings":{"Networks":{"net":{"IPAddress":"\#($0)"}}},"# }
    let finished = (restartingSince ?? ended).map { #","FinishedAt":"\#(Self.time($0))""# } ?? ""
    let mount = mounting.map {
      #"{"Type":"bind","Source":"/srv/x","Destination":"\#($0)","RW":true}"#
    }
    // A silent container has a log too.
    files["logs/\(service).log", default: ""] += ""
    containers.append(
      """
      {"Id":"\(service)","Name":"/\(project)-\(service)-1","Created":"\(Self.time(created))",
      "RestartCount":\(restarts),"HostConfig":{"RestartPolicy":{"Name":"\(restart)"}},
      "Mounts":[\(mount ?? "")],"Config":{"Image":"\(image)","WorkingDir":"/app",
      "Labels":{"com.docker.compose.service":"\(service)",
      "com.docker.compose.project":"\(project)"}},
      \(network ?? "")"State":{"Status":"\(status)","Running":\(exit == nil),"Paused":\(isPaused),
      "ExitCode":\(exit ?? (restartingSince == nil ? 0 : 1)),
      "StartedAt":"\(Self.time(started))"\(finished)}}
      """)
  }

  mutating func log(_ service: String, at second: Int, _ line: String) {
    files["logs/\(service).log", default: ""] += "\(Self.time(second)) \(line)\n"
  }

  mutating func event(
    _ action: String, _ service: String, id: String, at second: Int, exitCode: Int? = nil,
    signal: Int? = nil
  ) {
    let code =
      exitCode.map { #""exitCode":"\#($0)","# } ?? signal.map { #""signal":"\#($0)","# } ?? ""
    files["events.jsonl", default: ""] += """
      {"Type":"container","Action":"\(action)","Actor":{"ID":"\(id)","Attributes":{"name":"\(id)",\
      \(code)"com.docker.compose.service":"\(service)"}},"time":\(1_767_261_600 + second)}

      """
  }

  func report(_ options: String...) throws -> String { try report(options) }

  func json(_ options: String...) throws -> [String: Any] {
    let text = try report(options + ["--json"])
    return try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any] ?? [:]
  }

  private func report(_ options: [String]) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("inspect.json", "[\(containers.joined(separator: ","))]")
    for (path, text) in files { try folder.write(path, text) }
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [folder.path, "--width", "1000"] + options).output
    }
  }

  func verdict() throws -> Substring { try report().prefix { $0 != " " } }
}
