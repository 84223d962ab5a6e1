import Basics
package import Findings
import JSON

/// One event of the engine about a container or a network.
///
/// Reads the lines of `docker events --format json` (the shape with `status`, `id`, `from`, and the
/// newer one without), of `docker compose events --json`, and the plain text of `docker events`;
/// and both forms of `podman events`.
package struct ContainerEvent: Equatable, Sendable {
  /// container, network, volume, image.
  package var type = ""
  /// The first word of the action: `die`, `health_status`, `exec_create`.
  package var action = ""
  /// What follows the colon of the action: `unhealthy`.
  package var detail = ""
  package var time: Timestamp?
  /// The container's id; of a network event, the container that it is about.
  package var container = ""
  /// The compose service, or else the container's name; empty if unknown.
  package var service = ""
  /// The compose project; nil if unknown.
  package var project: String?
  package var name = ""
  package var image = ""
  /// The image's id as compose labels it; nil if unknown.
  package var composeImageID: String?
  /// The version in the labels of its image.
  package var imageVersion: String?
  /// The network's name, of network events.
  var network = ""
  package var exitCode: Int?
  package var signal: Int?
  /// The 1-based line in its input.
  package var line = 0

  package init() {}

  package static let imageLabel: String = "com.docker.compose.image"

  /// The limit per input; the engine itself keeps only the last 256 events.
  package static let maxEvents = 100_000
  /// The limit in bytes; longer lines are counted as unread.
  package static let maxLineLength = 256 << 10

  /// INT, QUIT, KILL and TERM; HUP and USR1 are not stop requests.
  package static let stopSignals: Set<Int> = [2, 3, 9, 15]

  /// Reads all events, oldest first; lines that are no event are counted.
  ///
  /// - Returns: The events in the order of their times, and how many lines were none.
  package static func list(lines bytes: [UInt8]) -> (events: [ContainerEvent], unread: Int) {
    var events: [ContainerEvent] = []
    var unread = 0
    let text = bytes.withoutByteOrderMark
    if let whole = objects(text) {
      // One list, or one object over several lines.
      return (whole.compactMap(ContainerEvent.init(json:)), 0)
    }
    for (index, line) in text.split(separator: 10, omittingEmptySubsequences: false).enumerated() {
      if line.allSatisfy({ $0 == 32 || $0 == 13 || $0 == 9 }) { continue }
      guard events.count < maxEvents, line.count <= maxLineLength, var event = read(line) else {
        unread += 1
        continue
      }
      event.line = index + 1
      events.append(event)
    }
    let stamped = events.enumerated().sorted { left, right in
      let (one, other) = (left.element.time, right.element.time)
      if let one, let other, one != other { return one < other }
      return left.offset < right.offset
    }
    return (stamped.map(\.element), unread)
  }

  /// The objects of a JSON list or of indented JSON; nil for one event a line.
  private static func objects(_ text: ArraySlice<UInt8>) -> [JSONValue]? {
    guard let first = text.first(where: { $0 > 32 }), text.count <= 32 << 20 else { return nil }
    if first == UInt8(ascii: "[") { return JSONValue(text)?.elements }
    // Tries multi-line JSON only if the first line is not a complete object.
    guard first == UInt8(ascii: "{"), let end = text.firstIndex(of: 10),
      JSONValue(text[..<end]) == nil
    else { return nil }
    if let whole = JSONValue(text) { return [whole] }
    // `jq` prints indented objects in sequence, each closed in column 1.
    var objects: [JSONValue] = []
    var start = text.startIndex
    for brace in text.indices where text[brace] == UInt8(ascii: "}") && text[brace - 1] == 10 {
      if let object = JSONValue(text[start...brace]) { objects.append(object) }
      start = brace + 1
    }
    return objects.isEmpty ? nil : objects
  }

  private static func read(_ line: ArraySlice<UInt8>) -> ContainerEvent? {
    if line.first(where: { $0 != 32 && $0 != 9 }) == UInt8(ascii: "{") {
      return JSONValue(line).flatMap(ContainerEvent.init(json:))
    }
    return ContainerEvent(plain: String(decoding: line, as: UTF8.self))
  }

  init?(json: JSONValue) {
    if let status = json["Status"].text {
      take(podman: json, status: status)
      return
    }
    guard let whole = json["Action", "action", "status"].text else { return nil }
    let actor = json["Actor"]
    let attributes = json["attributes"].members.isEmpty ? actor["Attributes"] : json["attributes"]
    type = json["Type", "type"].text ?? "container"
    take(action: whole)
    container = actor["ID"].text ?? json["id"].text ?? ""
    take(attributes: attributes.members.compactMapValues(\.text))
    if let service = json["service"].text { self.service = service }
    if image.isEmpty { image = json["from"].text ?? "" }
    time = Self.time(json)
  }

  private static func time(_ json: JSONValue) -> Timestamp? {
    if let nanoseconds = json["timeNano"].text.flatMap(Int64.init), nanoseconds > 0 {
      return Timestamp(nanoseconds: nanoseconds)
    }
    // Podman before 5 writes it with a capital letter.
    guard let text = json["time", "Time"].text else { return nil }
    if let time = Timestamp(rfc3339: text) { return time }
    guard let seconds = Int64(text), abs(seconds) < 9_000_000_000 else { return nil }
    return Timestamp(nanoseconds: seconds * 1_000_000_000)
  }

  /// The Docker action for each Podman action that differs.
  ///
  /// Podman's `restart` may be automatic or manual, so it proves neither.
  private static let podmanActions = ["died": "die", "remove": "destroy", "restart": "restarting"]

  private mutating func take(podman json: JSONValue, status: String) {
    type = json["Type"].text ?? "container"
    take(attributes: json["Attributes"].members.compactMapValues(\.text))
    action = Self.podmanActions[status] ?? status
    detail = json["HealthStatus", "health_status"].text ?? ""
    container = json["ID"].text ?? ""
    let objectName = json["Name"].text ?? ""
    if type == "network" {
      network = json["Network"].text ?? objectName
    } else {
      name = objectName
      if service.isEmpty { service = objectName }
    }
    image = json["Image"].text ?? ""
    exitCode = json["ContainerExitCode"].integer
    time = Self.time(json)
  }

  /// Parses the text form:
  /// `2026-11-22T20:22:58.5Z container die abc (exitCode=3, image=bb:2, name=e1)`.
  init?(plain text: String) {
    let podman = Self.podmanLine(text)
    let text = podman ?? text
    let words = text.split(separator: " ", maxSplits: 2)
    guard words.count == 3, let time = Timestamp(rfc3339: String(words[0])) else { return nil }
    self.time = time
    type = String(words[1])
    guard let open = words[2].lastIndex(of: "("), words[2].hasSuffix(")") else { return nil }
    let head = words[2][..<open].split(separator: " ")
    guard head.count >= 2, let last = head.last else { return nil }
    take(action: head.dropLast().joined(separator: " "))
    if podman != nil { action = Self.podmanActions[action] ?? action }
    container = String(last)
    var attributes: [String: String] = [:]
    for pair in words[2][words[2].index(after: open)...].dropLast().split(separator: ",") {
      let parts = pair.split(separator: "=", maxSplits: 1)
      guard parts.count == 2 else { continue }
      attributes[parts[0].trimmingBlanks] = parts[1].trimmingBlanks
    }
    take(attributes: attributes)
  }

  /// Rewrites Podman's `2026-12-18 14:35:11.5 +0100 CET container died …` with the time as one
  /// word.
  private static func podmanLine(_ text: String) -> String? {
    let words = text.split(separator: " ", maxSplits: 4)
    guard words.count == 5, words[0].utf8.count == 10, words[1].contains(":"),
      words[2].utf8.count == 5, words[2].first == "+" || words[2].first == "-"
    else { return nil }
    return "\(words[0])T\(words[1])\(words[2].prefix(3)):\(words[2].suffix(2)) \(words[4])"
  }

  private mutating func take(action whole: String) {
    let parts = whole.split(separator: ":", maxSplits: 1)
    action = parts.first.map(String.init) ?? ""
    detail = parts.count == 2 ? parts[1].trimmingBlanks : ""
  }

  private mutating func take(attributes: [String: String]) {
    name = attributes["name"] ?? ""
    if type == "network" {
      network = name
      name = ""
      container = attributes["container"] ?? ""
    }
    // A container of `docker compose run` does not belong to the service.
    let isOneOff =
      attributes["com.docker.compose.oneoff"]?.lowercased() == "true"
      || attributes["com.docker.compose.hook"] != nil
    service = isOneOff ? name : attributes["com.docker.compose.service"] ?? name
    project = attributes["com.docker.compose.project"]
    imageVersion = attributes["image"].flatMap { image in
      ImageVersion.of(image, labels: attributes, variables: [])
    }
    image = attributes["image"] ?? ""
    composeImageID = attributes[Self.imageLabel]
    exitCode = attributes["exitCode"].flatMap(Int.init)
    signal = attributes["signal"].flatMap(Int.init)
  }
}
