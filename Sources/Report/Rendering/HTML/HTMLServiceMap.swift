import Findings
import ReportModel

/// The services as a drawing: each points to those that it depends on, and roots are marked.
struct HTMLServiceMap: Drawing {
  private let services: [ServiceStatus]
  private let roots: Set<String>
  /// The top left corner of each service's box.
  private let corners: [String: (x: Int, y: Int)]

  private static let maxServices = 30
  private static let box = (width: 160, height: 48)
  private static let gap = (x: 56, y: 16)

  init(services all: [ServiceStatus], incidents: [Incident]) {
    let roots = Set(incidents.map(\.root))
    let involved = roots.union(incidents.flatMap(\.affected))
    let ordered =
      all.filter { involved.contains($0.name) } + all.filter { !involved.contains($0.name) }
    let services = Array(ordered.prefix(Self.maxServices))
    let columns = Self.columns(of: services)
    var rows: [Int: Int] = [:]
    var corners: [String: (x: Int, y: Int)] = [:]
    for service in services {
      let column = columns[service.name] ?? 0
      let row = rows[column, default: 0]
      rows[column] = row + 1
      corners[service.name] = (
        4 + column * (Self.box.width + Self.gap.x), 4 + row * (Self.box.height + Self.gap.y)
      )
    }
    self.services = services
    self.roots = roots
    self.corners = corners
  }

  /// The column of each service, right of all that depend on it; edges that close a cycle are skipped.
  private static func columns(of services: [ServiceStatus]) -> [String: Int] {
    var columns: [String: Int] = [:]
    var visiting: Set<String> = []
    func column(_ name: String) -> Int {
      if let known = columns[name] { return known }
      guard visiting.insert(name).inserted else { return -1 }
      let clients = services.filter { $0.dependsOn.contains(name) }
      let result = clients.map { column($0.name) + 1 }.max() ?? 0
      columns[name] = result
      return result
    }
    for service in services { _ = column(service.name) }
    return columns
  }

  private var edges: [(from: String, to: String)] {
    services.flatMap { service in
      service.dependsOn.filter { $0 != service.name && corners[$0] != nil }
        .map { (from: service.name, to: $0) }
    }
  }

  /// The drawing; empty without dependencies, since the table is enough then.
  var html: String {
    let edges = edges
    guard !edges.isEmpty else { return "" }
    let width = (corners.values.map { $0.x }.max() ?? 0) + Self.box.width + 4
    let height = (corners.values.map { $0.y }.max() ?? 0) + Self.box.height + Self.gap.y
    let label =
      roots.sorted().map { "The fault begins at \($0)." }
      + edges.prefix(60).map { "\($0.from) depends on \($0.to)." }
    return "<div class=\"scroll\"><svg class=\"map\" role=\"img\" "
      + "aria-label=\"\(HTMLText.escaped(label.joined(separator: " ")))\" width=\"\(width)\" "
      + "height=\"\(height)\" viewBox=\"0 0 \(width) \(height)\">"
      + "<defs><marker id=\"needs\" markerWidth=\"6\" markerHeight=\"6\" refX=\"6\" refY=\"3\" "
      + "orient=\"auto\"><path class=\"head\" d=\"M0 0L6 3L0 6z\"/></marker></defs>\n"
      + edges.map(arrow).joined() + services.map(box).joined() + "</svg></div>\n"
      + "<p class=\"faint\">An arrow points to a service that another one needs.</p>\n"
  }

  private func box(_ service: ServiceStatus) -> String {
    guard let (x, y) = corners[service.name] else { return "" }
    let isRoot = roots.contains(service.name)
    let state = service.state.rawValue + (isRoot ? ": begins here" : "")
    return "<g class=\"is-\(service.state.style.rawValue)\(isRoot ? " root" : "")\">"
      + "<rect class=\"node\" x=\"\(x)\" y=\"\(y)\" width=\"\(Self.box.width)\" "
      + "height=\"\(Self.box.height)\" rx=\"6\"/><text class=\"name\" x=\"\(x + 10)\" "
      + "y=\"\(y + 20)\">\(HTMLText.escaped(Wrapping.cut(service.name, width: 19)))</text>"
      + "<text x=\"\(x + 10)\" y=\"\(y + 38)\">\(state)</text></g>\n"
  }

  private func arrow(_ edge: (from: String, to: String)) -> String {
    guard let from = corners[edge.from], let to = corners[edge.to] else { return "" }
    let isForward = to.x > from.x
    let (x1, x2) = isForward ? (from.x + Self.box.width, to.x) : (from.x, to.x + Self.box.width)
    let (y1, y2) = (from.y + Self.box.height / 2, to.y + Self.box.height / 2)
    let bend = isForward ? Self.gap.x / 2 : -Self.gap.x / 2
    // An arrow that skips a column runs in the gap below its row, not behind the boxes.
    let lane = max(y1, y2) + (Self.box.height + Self.gap.y) / 2
    let path =
      abs(x2 - x1) <= Self.gap.x
      ? "C\(x1 + bend) \(y1) \(x2 - bend) \(y2) \(x2) \(y2)"
      : "C\(x1 + bend) \(y1) \(x1 + bend) \(lane) \(x1 + 2 * bend) \(lane)H\(x2 - 2 * bend)"
        + "C\(x2 - bend) \(lane) \(x2 - bend) \(y2) \(x2) \(y2)"
    return "<path class=\"arrow\" marker-end=\"url(#needs)\" d=\"M\(x1) \(y1)\(path)\"/>\n"
  }
}
