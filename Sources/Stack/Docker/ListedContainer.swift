import Basics
import JSON

/// One line of `docker ps -a` or `docker compose ps -a`, as table or as JSON.
package struct ListedContainer: Equatable, Sendable {
  package var id = ""
  package var name = ""
  /// Empty if the listing has no such column (`docker ps`).
  package var service = ""
  /// The compose project; nil if unknown.
  package var project: String?
  /// The folder of the project's compose file; nil if unknown.
  package var folder: String?
  /// The published ports as Docker lists them: `0.0.0.0:80->80/tcp, :::80->80/tcp`.
  package var ports = ""
  /// Whether `docker compose run` made it, beside the service's own containers.
  package var isOneOff = false
  /// running, exited, restarting, created, paused, dead; empty when not understood.
  package var status = ""
  package var exitCode: Int?
  /// healthy, unhealthy, starting; empty without a health check.
  package var health = ""
  /// The seconds in this status, as rounded by the listing.
  package var seconds: Int?
  package var text = ""
  /// The 1-based line in its input.
  package var line = 0

  package static let maxBytes = 4 << 20

  /// Reads a listing of either form; lines of another shape are left out.
  ///
  /// JSON is one list, as Podman prints it, one object, or an object a line.
  package static func list(_ bytes: [UInt8]) -> [ListedContainer] {
    let text = bytes.withoutByteOrderMark.prefix(maxBytes)
    let first = text.first { $0 > 32 }
    if first == UInt8(ascii: "[") || first == UInt8(ascii: "{"), let whole = JSONValue(text) {
      let objects = whole.members.isEmpty ? whole.elements : [whole]
      return objects.map { ListedContainer(json: $0, line: 1) }
    }
    let lines = text.split(separator: 10, omittingEmptySubsequences: false)
    var columns: [(name: String, start: Int)] = []
    var listed: [ListedContainer] = []
    for (index, line) in lines.enumerated() {
      if line.first == UInt8(ascii: "{") {
        if let object = JSONValue(line) {
          listed.append(ListedContainer(json: object, line: index + 1))
        }
        continue
      }
      let characters = Array(String(decoding: line.prefix(4096), as: UTF8.self))
      if columns.isEmpty {
        columns = header(characters)
      } else if let row = ListedContainer(row: characters, columns: columns, line: index + 1) {
        listed.append(row)
      }
    }
    return listed
  }

  /// Converts Podman's JSON array to Docker's form, one container per line.
  package static func lines(_ output: [UInt8]) -> [UInt8] {
    guard output.first == UInt8(ascii: "["), let list = JSONValue(output) else { return output }
    return list.elements.flatMap { $0.bytes + [UInt8(ascii: "\n")] }
  }

  /// The titles of a table and their columns: `CONTAINER ID   STATUS   NAMES`.
  ///
  /// A title ends at two blanks. Without `STATUS` the line is no header.
  private static func header(_ line: [Character]) -> [(name: String, start: Int)] {
    var columns: [(name: String, start: Int)] = []
    var index = 0
    while index < line.count {
      while index < line.count, line[index] == " " { index += 1 }
      let start = index
      while index < line.count,
        line[index] != " " || (index + 1 < line.count && line[index + 1] != " ")
      {
        index += 1
      }
      if start < index { columns.append((String(line[start..<index]).trimmingBlanks, start)) }
    }
    return columns.contains { $0.name == "STATUS" } ? columns : []
  }

  private init?(row: [Character], columns: [(name: String, start: Int)], line: Int) {
    func cell(_ titles: String...) -> String {
      guard let index = columns.firstIndex(where: { titles.contains($0.name) }) else { return "" }
      let start = columns[index].start
      let end = index + 1 < columns.count ? columns[index + 1].start : row.count
      guard start < min(end, row.count) else { return "" }
      return String(row[start..<min(end, row.count)]).trimmingBlanks
    }
    let status = cell("STATUS")
    guard !status.isEmpty else { return nil }
    id = cell("CONTAINER ID")
    name = cell("NAMES", "NAME")
    service = cell("SERVICE")
    isOneOff = Self.isOneOff(name)
    text = String(row).trimmingBlanks
    self.line = line
    take(status: status)
  }

  private init(json: JSONValue, line: Int) {
    id = json["ID", "Id"].text ?? ""
    // Podman gives names as a list and labels as a map.
    let names = json["Names", "Name"]
    name = names.text ?? names.texts.first ?? ""
    let labels = json["Labels"]
    service = json["Service"].text ?? Self.label("service", in: labels) ?? ""
    project = json["Project"].text ?? Self.label("project", in: labels)
    folder = Self.label("project.working_dir", in: labels).map(HostPath.ofWindows)
    ports = json["Ports"].text ?? ""
    let isLabelled: Bool = Self.label("oneoff", in: labels)?.lowercased() == "true"
    isOneOff = isLabelled || Self.isOneOff(name) || Self.label("hook", in: labels) != nil
    text = json["Status"].text ?? json["State"].text ?? ""
    self.line = line
    take(status: text)
    if let state = json["State"].text, !state.isEmpty {
      status = state == "stopped" ? "exited" : state
    }
    if exitCode == nil, status == "exited" { exitCode = json["ExitCode"].integer }
    if let health = json["Health"].text, !health.isEmpty { self.health = health }
  }

  /// Whether a name is that of a `docker compose run` container: `shop-db-run-1f2e3d4c5b6a`.
  private static func isOneOff(_ name: String) -> Bool {
    let parts = name.split(whereSeparator: { "-_".contains($0) })
    return parts.count > 2 && parts[parts.count - 2] == "run"
      && parts.last?.utf8.count == 12 && parts.last?.allSatisfy(\.isHexDigit) == true
  }

  /// A label of compose in a map, or in a list `KEY=VALUE,KEY=VALUE` (`docker ps --format json`).
  ///
  /// The list does not escape commas, so a value goes on until the next `,KEY=`.
  private static func label(_ name: String, in labels: JSONValue) -> String? {
    let key = "com.docker.compose.\(name)"
    guard let text = labels.text else { return labels[key].text }
    let pieces = text.split(separator: ",", omittingEmptySubsequences: false)
      .drop { !$0.hasPrefix(key + "=") }
    guard let first = pieces.first else { return nil }
    let rest = pieces.dropFirst().prefix { piece in
      !piece.contains("=") || piece.prefix { $0 != "=" }.contains(" ")
    }
    return ([first.dropFirst(key.count + 1)] + rest).joined(separator: ",")
  }

  /// Parses a status: `Up About a minute (healthy)`, `Exited (137) 1 second ago`.
  private mutating func take(status text: String) {
    let words = text.split(separator: " ").map(String.init)
    switch words.first {
    case "Up": status = text.contains("(Paused)") ? "paused" : "running"
    case "Exited", "Exit": status = "exited"
    case "Restarting": status = "restarting"
    case "Created": status = "created"
    case "Dead": status = "dead"
    default: status = ""
    }
    let marks = ["healthy", "unhealthy", "health: starting"].filter { text.contains("(\($0))") }
    if let mark = marks.last { health = String(mark.trimmingPrefix("health: ")) }
    if status == "exited" || status == "restarting" {
      exitCode = words.dropFirst().first.flatMap { Int($0.filter { $0.isNumber || $0 == "-" }) }
    }
    seconds = Self.seconds(words)
  }

  /// The engine's rounded durations: `18 seconds`, `About a minute`, `Less than a second`.
  private static func seconds(_ words: [String]) -> Int? {
    let units = ["second": 1, "minute": 60, "hour": 3600, "day": 86_400, "week": 604_800]
    for (index, word) in words.enumerated() where index > 0 {
      let unit = word.hasSuffix("s") ? String(word.dropLast()) : word
      guard let scale = units[unit] else { continue }
      let before = words[index - 1]
      if before == "a" || before == "an" { return words.contains("Less") ? 0 : scale }
      if let number = Int(before), number >= 0, number < 1_000_000 { return number * scale }
    }
    return nil
  }
}

extension [UInt8] {
  var withoutByteOrderMark: ArraySlice<UInt8> {
    dropFirst(starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0)
  }
}
