import BuiltInPatterns
import YAML

/// A read-only question to a server: the key `query` of its file in `Patterns/products`.
///
/// Only the files that are built into the program are read, so no folder can add one that runs.
package struct ProductQuery: Hashable, Sendable {
  /// `run`: the script that `--exec` runs in the container; it prints the rows of `QueryAnswer`.
  package let script: String
  /// `check`: the arguments of the product's client with which a person asks instead.
  package let check: [String]
  /// `end-session`: the arguments that end the session `{id}`; they are only printed.
  private let ending: [String]

  package init?(image: String) {
    func query(of product: String) -> YAMLNode? {
      BuiltInPatterns.files.first { $0.id == "products/" + product }?.document.members
        .first { $0.key == "query" }?.value.node
    }
    let products = ImageCatalog.builtIn.products(in: image, atLeast: .repackaged)
    guard let own = products.compactMap({ query(of: $0.name) }).first else { return nil }
    let node = own["like"]?.text.flatMap(query) ?? own
    guard let script = node["run"]?.text else { return nil }
    self.script = script
    (check, ending) = (node["check"]?.texts ?? [], node["end-session"]?.texts ?? [])
  }

  package func arguments(ending session: Int) -> [String] {
    ending.map { $0.replacing("{id}", with: String(session)) }
  }
}

/// What a server answered to its query.
package struct QueryAnswer: Codable, Equatable, Sendable {
  /// A row `session|ID|ADDRESS|STATE|SECONDS|BLOCKER`; `blocked-by|ID|BLOCKER` may add the last.
  package struct Session: Codable, Equatable, Sendable {
    package enum State: String, Codable, Sendable {
      case idle, active
      case idleInTransaction = "idle in transaction"
      /// It waits for a lock.
      case waiting
    }

    package var id: Int
    /// The service that opened it; nil for a client in the server's container or outside the stack.
    package var client: String?
    package var state: State
    /// How long it has been in that state.
    package var seconds: Int
    package var blocker: Int?
  }

  package var sessions: [Session] = []
  /// The rows `max-sessions|N`, `memory|USED|LIMIT` and `blocked-clients|N`.
  package var maxSessions: Int?
  package var memory: LimitUse?
  package var blockedClients: Int?

  private static let maxRows = 5000

  /// Keeps the numbers and known words of the rows, and no other text; nil without any.
  package init?(rows text: String, services: [String: String]) {
    for line in text.split(whereSeparator: \.isNewline).prefix(Self.maxRows) {
      let cells = line.split(separator: "|", omittingEmptySubsequences: false).map(String.init)
      let numbers = cells.map { Int($0) }
      switch (cells[0], cells.count) {
      case ("session", 6):
        guard let id = numbers[1], let state = Session.State(rawValue: cells[3]) else { continue }
        // A server that resolves addresses gives `CONTAINER.NETWORK`.
        let client = services[cells[2]] ?? services[String(cells[2].prefix { $0 != "." })]
        sessions.append(
          Session(
            id: id, client: client, state: state, seconds: numbers[4] ?? 0, blocker: numbers[5]))
      case ("blocked-by", 3):
        guard let index = sessions.firstIndex(where: { $0.id == numbers[1] }) else { continue }
        sessions[index].blocker = numbers[2]
      case ("max-sessions", 2): maxSessions = numbers[1]
      case ("memory", 3): memory = numbers[1].map { LimitUse(used: $0, limit: numbers[2] ?? 0) }
      case ("blocked-clients", 2): blockedClients = numbers[1]
      default: continue
      }
    }
    if sessions.isEmpty, maxSessions == nil, memory == nil { return nil }
  }

  /// The session at the head of the chain in which another waits; nil if the server names none.
  package func holder(blocking session: Session) -> Session? {
    var others = Dictionary(sessions.map { ($0.id, $0) }) { first, _ in first }
    var head = session
    while let id = head.blocker, let next = others.removeValue(forKey: id) { head = next }
    return head.state == .waiting ? nil : head
  }
}
