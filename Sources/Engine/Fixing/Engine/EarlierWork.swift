import Diagnosis
import Findings

/// The work that succeeded beside the fault, and that has to succeed after the repair too.
struct EarlierWork {
  /// The services that ran and are started anew or reloaded.
  private let restarted: Set<String>
  /// The services without a fault among those and their clients.
  private let services: Set<String>
  private let requests: [RecentRequest]
  /// For each of the requests, its failures since its last success.
  private var failures: [Int: (first: Timestamp, last: RecentRequest)] = [:]

  init(beside remedy: Remedy, before: FixDiagnosis) {
    let restarted = before.running.intersection(remedy.activated)
    let clients = before.assessment.services.filter { !restarted.isDisjoint(with: $0.dependsOn) }
    self.restarted = restarted
    services = restarted.union(clients.map(\.name)).subtracting(before.troubled)
    let onset = before.assessment.incidents.first { $0.root == remedy.incident }?.since
    requests = before.requests.filter { $0.outcome == .done && $0.time >= onset ?? $0.time }
  }

  /// Takes the answers of an analysis; those up to `settled` may stem from the restart itself.
  mutating func observe(_ now: FixDiagnosis, settled: Timestamp) {
    for (index, earlier) in requests.enumerated() {
      let answers = now.requests.filter {
        $0.service == earlier.service && $0.route == earlier.route
      }
      guard let last = answers.max(by: { $0.time < $1.time }) else { continue }
      let hasFailed = last.outcome != .done && last.time > settled
      failures[index] = hasFailed ? (failures[index]?.first ?? last.time, last) : nil
    }
  }

  /// A sentence on work that no longer succeeds; nil if there is none.
  func loss(in now: FixDiagnosis) -> String? {
    if let name = restarted.subtracting(now.running).subtracting(now.jobs).min() {
      return "\(name) ran before the repair, and did not after it."
    }
    let failing = services.filter { [.failing, .blocked].contains(now.status(of: $0)?.state) }
    if let name = failing.min() { return "\(name) worked before the repair, and fails after it." }
    // One refusal is an ordinary answer.
    let lost = failures.values.filter { $0.last.outcome == .failed || $0.last.time > $0.first }
    return lost.map(\.last.service).min().map {
      "A request that succeeded at \($0) before the repair fails after it."
    }
  }
}
