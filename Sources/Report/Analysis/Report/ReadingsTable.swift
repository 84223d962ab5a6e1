import CauseSources
import Diagnosis
import Docker
import Findings
import Intake
import StackModel

/// The readings of the services in an incident and of their neighbours, as a ticket shows them.
enum ReadingsTable {
  private static let titles = [
    "service", "processes", "at CPU limit", "memory, MiB", "open files", "connections",
    "its answer",
  ]

  /// Returns nil without an incident or a reading; empty columns are left out.
  static func table(of stack: ObservedStack) -> Effect.Table? {
    let all = MeasuredContainer.all(in: stack.evidence.engine)
    guard !all.isEmpty else { return nil }
    let near = Set(
      stack.incidents.prefix(16).flatMap { stack.model.reach(of: $0.root) + $0.affected })
    let clients = all.filter { near.contains($0.name) }.flatMap {
      $0.reading.connections?.clients ?? []
    }
    let shown = near.union(clients.map(\.name))
    let rows = all.filter { shown.contains($0.name) }.prefix(32).map {
      [$0.name] + cells($0.reading)
    }
    let filled = titles.indices.filter { column in rows.contains { !$0[column].isEmpty } }
    guard filled.count > 1 else { return nil }
    return Effect.Table(
      columns: filled.map { titles[$0] }, rows: rows.map { row in filled.map { row[$0] } })
  }

  private static func cells(_ reading: ContainerReading) -> [String] {
    func use(_ use: LimitUse?, of resource: ContainerReading.Resource) -> String? {
      let trend = reading.climbing?.contains(resource) == true ? ", climbing" : ""
      return use.map { text($0, shift: resource == .memory ? 20 : 0) + trend }
    }
    let (processes, sockets, answer) = (reading.processes, reading.connections, reading.answer)
    let states: [String?] = [
      use(reading.tasks, of: .tasks) ?? processes.map { String($0.count) },
      processes?.stopped.map { "\($0) stopped" },
      processes?.uninterruptible.map { "\($0) in state D" },
      count(processes?.zombies, "not reaped"),
    ]
    let repeated = reading.files?.commonest.flatMap {
      $0.count > 3 ? "\($0.count) × \($0.name)" : nil
    }
    let answers: [String?] = [
      answer.map { NameCount.ranking($0.sessions.map(\.state.rawValue)).phrase },
      reading.missingAnswer.map { $0 == .loginRefused ? "login refused" : "none" },
      count(answer?.maxSessions, "sessions allowed"),
      answer?.memory.map { text($0, shift: 10) + " KiB" },
      count(answer?.blockedClients, "blocked"),
    ]
    let cells: [[String?]] = [
      states, [reading.throttledPercent.map { "\($0) %" }], [use(reading.memory, of: .memory)],
      [use(reading.files?.use, of: .files), repeated],
      [sockets?.clients.phrase, count(sockets?.waiting, "waiting")], answers,
    ]
    return cells.map { $0.compactMap { $0 }.filter { !$0.isEmpty }.joined(separator: "; ") }
  }

  private static func text(_ use: LimitUse, shift: Int) -> String {
    "\(use.used >> shift)" + (use.limit > 0 ? " of \(use.limit >> shift)" : "")
  }

  private static func count(_ number: Int?, _ words: String) -> String? {
    number.flatMap { $0 > 0 ? "\($0) \(words)" : nil }
  }
}
