import Findings
import ReportModel

/// The service table of the watch screen, fitted to the terminal's width.
struct WatchTable {
  let services: [WatchSnapshot.Service]
  let columns: Int
  let usesColor: Bool

  /// Bars from one eighth to a whole cell.
  private static let bars = Array("▁▂▃▄▅▆▇█")
  /// Minutes that the bar of errors shows.
  private static let minutes = 10

  /// The header and the rows that fit, centred on the selected service.
  func lines(selected: String?, maxRows: Int) -> [String] {
    let widths = Widths(services, columns)
    let title = widths.row(
      name: "SERVICE", state: "STATE", restarts: "RESTARTS", errors: "ERRORS/MIN", cpu: "CPU",
      memory: "MEMORY")
    var lines = [TextStyle.faint.paint("  " + title, usesColor: usesColor)]
    guard !services.isEmpty else { return lines + ["  no containers yet"] }
    let room = max(1, maxRows - 1)
    let index = services.firstIndex { $0.name == selected } ?? 0
    let isCut = services.count > room
    let shown = isCut ? max(1, room - 1) : room
    let start = min(max(0, index - shown / 2), max(0, services.count - shown))
    let highest = services.flatMap(\.errors).max() ?? 0
    for service in services.dropFirst(start).prefix(shown) {
      lines.append(line(service, widths, highest, isPicked: service.name == selected))
    }
    if isCut {
      let rest = services.count - min(shown, services.count)
      lines.append(TextStyle.faint.paint("  and \(rest) more", usesColor: usesColor))
    }
    return lines
  }

  private func line(
    _ service: WatchSnapshot.Service, _ widths: Widths, _ highest: Int, isPicked: Bool
  ) -> String {
    let now = service.errors.last ?? 0
    let hasErrors = service.errors.contains { $0 > 0 }
    let bar = String(service.errors.suffix(Self.minutes).map { Self.bar($0, of: highest) })
    let errors = hasErrors ? blanks(Self.minutes - bar.count) + bar + " \(Phrase.number(now))" : ""
    let text = widths.row(
      name: SanitizedText.line(service.name), state: service.state.rawValue,
      restarts: service.restarts > 0 ? Phrase.number(service.restarts) : "", errors: errors,
      cpu: SanitizedText.line(service.cpu), memory: SanitizedText.line(service.memory))
    let mark = isPicked ? "> " : "  "
    return mark + service.state.rowStyle.paint(text, usesColor: usesColor)
  }

  static func bar(_ count: Int, of highest: Int) -> Character {
    guard count > 0, highest > 0 else { return " " }
    return bars[min(bars.count - 1, (count * bars.count - 1) / highest)]
  }

  /// The column widths; CPU, memory and errors are dropped in a narrow window.
  private struct Widths {
    private var name: Int
    private var state: Int
    private var errors = 0
    private var cpu = 0
    private var memory = 0
    private let room: Int

    init(_ services: [WatchSnapshot.Service], _ columns: Int) {
      func widest(_ texts: [String], _ minWidth: Int) -> Int {
        max(minWidth, texts.map { DisplayWidth.of($0) }.max() ?? 0)
      }
      room = max(1, columns - 2)
      name = min(widest(services.map(\.name), 7), max(10, room / 3))
      var left = room - name - 1 - 9
      if services.contains(where: { !$0.cpu.isEmpty }) {
        cpu = 8
        memory = min(widest(services.map(\.memory), 6), columns < 100 ? 9 : 22)
        if left < cpu + memory + 2 + 18 { (cpu, memory) = (0, 0) }
        left -= cpu + memory + (cpu > 0 ? 2 : 0)
      }
      if left >= 14 + 17 {
        errors = 16
        left -= errors + 1
      }
      state = max(1, min(left, widest(services.map(\.state.rawValue), 5)))
    }

    func row(
      name: String, state: String, restarts: String, errors: String, cpu: String, memory: String
    ) -> String {
      var text = left(name, self.name) + " " + left(state, self.state) + " " + right(restarts, 8)
      if self.errors > 0 { text += " " + left(errors, self.errors) }
      if self.cpu > 0 { text += " " + right(cpu, self.cpu) + " " + right(memory, self.memory) }
      // A very narrow row is truncated.
      return Wrapping.cut(text, width: room)
    }

    private func left(_ text: String, _ width: Int) -> String {
      let text = Wrapping.cut(text, width: width)
      return text + blanks(width - DisplayWidth.of(text))
    }

    private func right(_ text: String, _ width: Int) -> String {
      // `1.1MiB / 64MiB` loses its second part first.
      let short = DisplayWidth.of(text) > width ? String(text.prefix { $0 != " " }) : text
      let text = Wrapping.cut(short, width: width)
      return blanks(width - DisplayWidth.of(text)) + text
    }
  }
}

extension ServiceStatus.State {
  /// A whole row has this style, so only trouble gets a colour.
  fileprivate var rowStyle: TextStyle {
    switch self {
    case .failing, .blocked: .bad
    case .suspect, .recovering, .starting: .caution
    case .stopped, .completed: .faint
    case .recovered, .healthy, .unknown: .plain
    }
  }
}
