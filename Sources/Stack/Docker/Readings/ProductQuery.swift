import BuiltInPatterns
package import Findings
import YAML

/// A read-only question to a server: the key `query` of its file in `Patterns/products`.
///
/// Only the files that are built into the program are read, so no folder can add one that runs.
package struct ProductQuery: Hashable, Sendable {
  /// What came of a query.
  package enum Outcome: Equatable, Sendable {
    /// The container only has the server's image, as one that makes backups does.
    case noServer
    case answer(QueryAnswer)
    case refused(RefusedLogin)
    case noAnswer
  }

  /// What `--exec` runs in the container: `run`, if one of the processes of `server` is there.
  ///
  /// It prints the container's clock, and then the rows of `QueryAnswer` or the client's error.
  package let script: String
  /// `refusal`: how the server's message to a refused login begins, in its log and at the client.
  private let refusal: String?
  /// `passing`: words of those refusals that every client gets for a while.
  private let passing: [String]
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
    guard let run = node["run"]?.text, let servers = node["server"]?.texts else { return nil }
    script = """
      grep -qsxE '\(servers.joined(separator: "|"))' /proc/[0-9]*/comm || { echo no-server; exit; }
      date +%s
      exec 2>&1
      \(run)
      """
    refusal = node["refusal"]?.text
    passing = node["passing"]?.texts ?? []
    (check, ending) = (node["check"]?.texts ?? [], node["end-session"]?.texts ?? [])
  }

  /// Reads what the script printed; `services` has the service of each address and container name.
  package func outcome(of output: String, services: [String: String]) -> Outcome {
    let lines = output.split(whereSeparator: \.isNewline)
    if lines.first == "no-server" { return .noServer }
    if let answer = QueryAnswer(rows: output, services: services) { return .answer(answer) }
    guard let start = refusal.flatMap({ output.firstRange(of: $0) })?.lowerBound,
      let clock = lines.first.flatMap({ UInt32($0) })
    else { return .noAnswer }
    let message = String(output[start...].prefix(300).prefix { !$0.isNewline })
    if passing.contains(where: { message.contains($0) }) { return .noAnswer }
    return .refused(RefusedLogin(second: clock, message: message))
  }

  package func arguments(ending session: Int) -> [String] {
    ending.map { $0.replacing("{id}", with: String(session)) }
  }
}

/// A login of a query that the server refused, and has probably written to its log.
package struct RefusedLogin: Codable, Equatable, Sendable {
  /// When the query began, in seconds since 1970 by the container's clock.
  package let second: UInt32
  package let message: String

  package init(second: UInt32, message: String) {
    self.second = second
    self.message = message
  }

  /// The seconds around a query's start in which the server logs its refusal.
  private static let delay = -1.0...8.0

  /// Whether the server may have logged the refusal at a time.
  package func isLogged(at time: Timestamp) -> Bool {
    Self.delay.contains(time.seconds(since: Timestamp(nanoseconds: Int64(second) * 1_000_000_000)))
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
    /// How long it has been in that state; 0 where the server does not tell.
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
