import Foundation
import TestSupport

@testable import TriageCLI

/// The output of `docker compose logs -t`, made line by line.
struct TimedStackLog {
  private var lines: [(second: Int, text: String)] = []

  mutating func add(_ container: String, at second: Int, _ text: String) {
    let time = Date(timeIntervalSince1970: 1_773_014_400 + Double(second)).ISO8601Format()
    lines.append((second, "\(container)  | \(time.dropLast()).000000000Z \(text)\n"))
  }

  /// Compose's own lines have no time.
  mutating func exit(_ container: String, at second: Int, _ status: String) {
    lines.append((second, "\(container) exited with code \(status)\n"))
  }

  mutating func request(
    _ path: String = "/items", to container: String = "api-1", at second: Int,
    took seconds: Double = 0.05, status: Int = 200
  ) {
    let fields = #""path":"\#(path)","status":\#(status),"duration_ms":\#(Int(seconds * 1000))"#
    add(container, at: second, #"{"level":"info","msg":"request","method":"GET",\#(fields)}"#)
  }

  var text: String { lines.sorted { $0.second < $1.second }.map(\.text).joined() }

  func report(_ options: String...) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("night.log", text)
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [folder.path + "/night.log"] + options).output
    }
  }

  /// `api is slow` for each open incident, `api was slow` for each that is over.
  func told() throws -> [String] {
    let told = try ToldIncidents(report("--json"))
    return told.incidents.map { "\($0.root) is \($0.kind)" }
      + told.recovered.map { "\($0.root) was \($0.kind)" }
  }
}

/// The incidents of a JSON report.
struct ToldIncidents: Decodable {
  struct Incident: Decodable {
    struct Details: Decodable { var basis: String }

    var kind, root: String
    var first, last: String?
    var failedRequests: Int?
    var outage: Details?
  }

  struct Activity: Decodable {
    var service: String
    var starts: [String]
  }

  var incidents, recovered: [Incident]
  var activity: [Activity]

  init(_ json: String) throws {
    self = try JSONDecoder().decode(Self.self, from: Data(json.utf8))
  }
}
