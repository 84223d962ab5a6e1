import Basics
package import Findings

/// A reason not to call a stack healthy or recovered, although none of its services fails.
package struct Doubt: Equatable, Sendable {
  /// The earlier one decides, and those up to `filter` also say more than any other reason for UNKNOWN.
  enum Kind: Comparable {
    case unverifiedRepair, noEngine, filter, pendingMigrations, unopenedPort, damagedInput
    case openError
  }

  let kind: Kind
  /// What the report says if this doubt decides.
  package var judgement: Judgement

  private init(
    _ kind: Kind, _ summary: String, isFault: Bool = false, services: [String] = [],
    step: String? = nil
  ) {
    self.kind = kind
    judgement = Judgement(
      .unknown, summary, isFaultSeen: isFault, services: services, nextStep: step)
  }

  /// Nothing has shown yet that the last repair works; `isFault` gives exit status 1.
  package static func unverifiedRepair(_ observation: String, isFault: Bool = true) -> Doubt {
    Doubt(
      .unverifiedRepair, "The last repair has not been verified. " + observation, isFault: isFault)
  }

  /// Docker cannot be asked.
  package static func noEngine(_ reason: String, advice: String) -> Doubt {
    Doubt(.noEngine, "\(reason), so no container was examined.", step: advice + ".")
  }

  /// A filter has left lines out; those that remain show these past incidents.
  package static func filter(showing recovered: [Incident]) -> Doubt {
    let past = recovered.prefix(2).map(\.cause.text).joined(separator: "; ")
    let found =
      past.isEmpty
      ? "No fault was found in the filtered lines" : "Resolved in the selected lines: \(past)"
    return Doubt(.filter, found + ". Health cannot be determined from filtered logs.")
  }

  /// A server reports unapplied migrations only when it starts, and a later migration is not in its log.
  static func pendingMigrations(of names: String) -> Doubt {
    Doubt(
      .pendingMigrations, "\(names) started with unapplied migrations, and may still need them.")
  }

  /// A container that never opened its published port may hang, or be a worker with a spare port.
  package static func unopenedPorts(_ ports: [String: Int]) -> Doubt? {
    guard !ports.isEmpty else { return nil }
    let names = ports.keys.sorted()
    let sentences = ports.sorted { $0.key < $1.key }.prefix(3).map { name, port in
      "\(name) publishes port \(port), but listens on no port."
    }
    return Doubt(
      .unopenedPort, sentences.joined(separator: " "), services: names,
      step: "If \(names.listed(max: 3)) should accept connections, check that the command starts "
        + "the server, and what it waits for after its last log line.")
  }

  /// Services work, but have logged errors that nothing has ended.
  package static func openErrors(of services: [ServiceStatus]) -> Doubt? {
    let logging = services.filter { service in service.basis == .loggedErrors }.prefix(3)
    guard !logging.isEmpty else { return nil }
    let sentences = logging.map { service in "\(service.name) \(service.reason)." }
    return Doubt(.openError, sentences.joined(separator: " "), services: logging.map(\.name))
  }

  package static let damagedInput: Doubt = Doubt(
    .damagedInput, "No current fault in what could be read, but input is lost or damaged.")
}

extension Assessment {
  private static let pendingID = "app/migrations-pending"

  /// The risk that unapplied migrations are to a stack that works otherwise.
  package var pendingMigrations: Risk? { risks.first { risk in risk.id == Self.pendingID } }

  /// Adds the doubt and the risk of services that report unapplied migrations.
  package mutating func notePendingMigrations(of services: [String]) {
    guard judgement.isGood, !services.isEmpty else { return }
    let names = services.listed(max: 3)
    doubts.append(.pendingMigrations(of: names))
    let advice =
      "Some requests may fail until you apply the migrations of \(names), after a backup; "
      + "then restart it to check again."
    risks.append(Risk(id: Self.pendingID, explanation: advice))
  }
}
