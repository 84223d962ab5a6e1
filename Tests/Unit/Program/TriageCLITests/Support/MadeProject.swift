@testable import TriageCLI
import Foundation
import TestSupport

/// A compose project in a real folder, with a program that answers like `docker` for it.
///
/// Times are seconds after an hour ago; the image was built at 100 and containers created at 200.
final class MadeProject {
  private let root: TemporaryFolder
  private var start = Date(timeIntervalSince1970: (Date().timeIntervalSince1970 - 3600).rounded())
  private var (listed, inspected): ([String], [String]) = ([], [])

  /// The project folder, whose name is the project's.
  let path: String
  /// Whether runs have a state folder.
  var remembers = false
  /// The id of the image of the next containers.
  var imageID = "sha256:aa"
  private var idSuffix = ""

  var statePath: String { root.path + "/state" }

  private static let docker = """
    #!/bin/sh
    cd "$(dirname "$0")"
    for last; do :; done
    case "$1" in
      version) echo 20.10 ;;
      info) cat info 2>/dev/null || echo '{"ServerVersion":"20.10"}' ;;
      ps) case "$*" in *project=*) grep project=shop, ps ;; *) cat ps ;; esac ;;
      image) cat image ;;
      events) cat "events-until-$last" events 2>/dev/null; true ;;
      inspect|images|network|volume) cat "$1" 2>/dev/null; true ;;
      logs) cat "log-$last" 2>/dev/null; true ;;
      compose) case "$*" in *config*) [ ! -e refusal ] || { cat refusal >&2; exit 15; } ;; esac ;;
      cp) cat archive 2>/dev/null ;;
      buildx) cat "buildx-$2-$3-$last" 2>/dev/null ;;
      *) exit 1 ;;
    esac

    """

  init(_ compose: String) throws {
    root = try TemporaryFolder()
    path = root.url.appending(path: "shop").path
    try answer("docker", Self.docker)
    try Executable.make(root.path + "/engine/docker")
    try answer("ps", "")
    try answer("images", "shop:1 sha256:aa\n")
    try answer("image", "sha256:aa \"\(time(100))\" {}\n")
    try save("compose.yaml", compose + "\n")
  }

  /// Moves the times of the next files and containers.
  func advance(by seconds: Double) { start += seconds }

  func time(_ second: Int) -> String { (start + Double(second)).formatted(.iso8601) }

  /// Sets what a command of the engine prints; `refusal` is the error of `compose config`.
  func answer(_ command: String, _ text: String) throws {
    try root.write("engine/" + command, text)
  }

  func save(_ name: String, _ text: String, at second: Int = 0) throws {
    try root.write("shop/" + name, text)
    try FileManager.default.setAttributes(
      [.modificationDate: start + Double(second)], ofItemAtPath: "\(path)/\(name)")
  }

  @discardableResult
  func shell(_ command: String) throws -> Int32 { try root.shell("cd shop && " + command) }

  /// Commits all files.
  func commit() throws {
    try shell(
      "git init -q . && git add . && git -c user.name=a -c user.email=a@b.test commit -qm a")
  }

  /// Forgets all containers; the next ones have other ids.
  func removeContainers() { (listed, inspected, idSuffix) = ([], [], idSuffix + "x") }

  /// Adds a container that runs, or has ended at 210 with a status; its log is from 205.
  func add(
    _ service: String, project: String = "shop", image: String = "shop:1", exit: Int? = nil,
    error: String = "", mount: String = "",
    variables: [String] = [], port: Int? = nil, log: String = "listening on :8000"
  ) throws {
    let id = project + service + idSuffix
    let folder = project == "shop" ? path : "/srv/\(project)"
    let labels = [
      ("project", project), ("service", service), ("project.working_dir", folder),
      ("project.config_files", folder + "/compose.yaml"), ("version", "2.20.0"),
      ("image", "sha256:aa"),
    ].map { ("com.docker.compose." + $0, $1) }
    let status = !error.isEmpty ? "created" : exit == nil ? "running" : "exited"
    let bound = port.map { #""8000/tcp":[{"HostIp":"","HostPort":"\#($0)"}]"# } ?? ""
    listed.append(
      """
      {"ID":"\(id)","Names":"\(project)-\(service)-1","State":"\(status)","Status":"",\
      "Ports":"\(port.flatMap { status == "running" ? "0.0.0.0:\($0)->8000/tcp" : nil } ?? "")",\
      "Labels":"\(labels.map { "\($0)=\($1)" }.joined(separator: ","))"}

      """)
    try answer("ps", listed.joined())
    guard project == "shop" else { return }
    inspected.append(
      """
      {"Id":"\(id)","Name":"/shop-\(service)-1","Created":"\(time(200))","Image":"\(imageID)",
      "RestartCount":0,"HostConfig":{"RestartPolicy":{"Name":"no"},"PortBindings":{\(bound)}},
      "Config":{"Image":"\(image)","WorkingDir":"/app","Env":\(["PATH=/bin"] + variables),
      "Labels":{\(labels.map { "\"\($0)\":\"\($1)\"" }.joined(separator: ","))}},"Mounts":[\(mount)],
      "NetworkSettings":{"Networks":{},"Ports":{\(status == "running" ? bound : "")}},
      "State":{"Status":"\(status)","Running":\(status == "running"),"ExitCode":\(exit ?? 0),
      "Error":\(String(decoding: try JSONEncoder().encode(error), as: UTF8.self)),"StartedAt":"\(time(201))"\(exit == nil ? "" : ",\"FinishedAt\":\"\(time(210))\"")}}
      """)
    try answer("inspect", "[\(inspected.joined(separator: ","))]")
    let lines = log.isEmpty ? [] : log.split(separator: "\n", omittingEmptySubsequences: false)
    // The engine writes nine decimals; a shorter time would count as the program's own.
    let stamp = time(205).replacing("Z", with: ".000000000Z")
    try answer("log-\(id)", lines.map { "\(stamp) \($0)\n" }.joined())
  }

  var terminal: Terminal {
    let search = ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin"
    return Terminal(
      environment: [
        "LOGTRIAGE_DOCKER": root.path + "/engine/docker", "PATH": search,
        "XDG_STATE_HOME": remembers ? statePath : "",
      ],
      outputIsTerminal: false)
  }

  func run(_ words: [String] = []) -> CommandLineProgram.Outcome {
    AnalyzeCommand.run(
      arguments: ["-f", path + "/compose.yaml", "--width", "1000"] + words, terminal: terminal)
  }

  func report(_ words: String...) -> String { run(words).output }

  /// The objects of a list in the JSON report.
  func json(_ key: String) throws -> [[String: Any]] {
    let report = try JSONSerialization.jsonObject(with: Data(run(["--json"]).output.utf8))
    return (report as? [String: Any])?[key] as? [[String: Any]] ?? []
  }
}
