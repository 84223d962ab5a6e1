/// The states of the processes of one container.
package struct ProcessStates: Codable, Equatable, Sendable {
  /// One process, as `/proc/PID/stat` or `docker top` describes it.
  package struct Process: Sendable {
    package let id: Int
    let parent: Int
    let state: Character
    let name: String

    /// Reads `12 (my name) S 1 …`; a name may hold blanks and brackets.
    package init?(stat: String) {
      guard let open = stat.firstIndex(of: "("), let close = stat.lastIndex(of: ")"), open < close
      else { return nil }
      let rest = stat[close...].dropFirst().split(separator: " ", maxSplits: 2)
      guard rest.count >= 2 else { return nil }
      self.init([stat[..<open].dropLast(), rest[1], rest[0], stat[open..<close].dropFirst()])
    }

    /// Reads the columns pid, ppid, state and comm.
    init?(_ columns: [Substring]) {
      guard columns.count >= 4, let id = Int(columns[0]), let parent = Int(columns[1]),
        let state = columns[2].first
      else { return nil }
      (self.id, self.parent, self.state, name) = (id, parent, state, String(columns[3].prefix(32)))
    }
  }

  package var count: Int
  package var commonest: NameCount?
  /// The processes that have ended, and for which no parent has waited.
  package var zombies: Int
  /// The name of a process that a signal has stopped (state T).
  package var stopped: String?
  package var isMainStopped: Bool
  /// Whether all processes without children, which do the work, are stopped.
  package var areWorkersStopped: Bool
  /// The name of a process that waits in the kernel for a disk or a share (state D).
  package var uninterruptible: String?
  /// True for the table of `docker top`, which leaves zombies out.
  package var hidesZombies: Bool?

  /// Sums up the main process, which comes first, and its descendants.
  package init?(_ all: [Process]) {
    guard let main = all.first else { return nil }
    let living = all.filter { $0.state != "Z" }
    let parents = Set(living.map(\.parent))
    (count, zombies) = (all.count, all.count - living.count)
    commonest = NameCount.ranking(all.map(\.name)).first
    stopped = all.first { $0.state == "T" }?.name
    isMainStopped = main.state == "T"
    areWorkersStopped = living.allSatisfy { $0.state == "T" || parents.contains($0.id) }
    uninterruptible = all.first { $0.state == "D" }?.name
  }

  /// Reads the table of `docker top`, without the processes of `docker exec` and health checks.
  package init?(top text: String, main: Int?) {
    let rows = text.split(separator: "\n").compactMap {
      Process($0.split(whereSeparator: \.isWhitespace))
    }
    var children = Dictionary(grouping: rows, by: \.parent)
    var family = rows.filter { $0.id == main }
    var index = 0
    while index < family.count {
      family += children.removeValue(forKey: family[index].id) ?? []
      index += 1
    }
    self.init(family)
    // Any write passes through this state, so one sample says nothing.
    uninterruptible = nil
    hidesZombies = true
  }

  mutating func keepLasting(since first: ProcessStates?) {
    if stopped != first?.stopped { stopped = nil }
    if uninterruptible != first?.uninterruptible { uninterruptible = nil }
  }
}
