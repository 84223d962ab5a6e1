import Basics
import Diagnosis
import Docker
import Findings
import Remedies

/// The work that failed before a repair, and that has to succeed after it.
struct RepairProof {
  /// The services that have to show work.
  private let services: [String]
  /// The requests of the incident that failed; each of them has to succeed.
  private let requests: [RecentRequest]
  /// Whether a running service failed after changes, so that a restart alone may silence it.
  private let doubtsChanges: Bool
  /// The services that failed at work which is no request; what they log at a start proves nothing.
  private var workers: Set<String> = []
  /// The seconds that the fault took to show, or to show again.
  private var period: Double = 0
  /// The errors of the workers, and the seconds after the repair at which the newest was seen.
  private var workErrors: (count: Int, seen: Double) = (0, 0)

  /// For so long after its start, a program logs its banner and its settings.
  private static let startSeconds = 5.0

  init(of remedy: Remedy, before: FixDiagnosis) {
    // Where only their clients failed, the services that were started have to show their work.
    let failed = remedy.activated.intersection(before.troubled)
    services = (failed.isEmpty ? remedy.activated : failed).sorted()
    doubtsChanges = !remedy.takenBack.isEmpty && before.running.contains(remedy.incident ?? "")
    let members = before.members(ofIncident: remedy.incident ?? "").intersection(before.running)
    let own = members.flatMap(before.requests(of:))
    let errors = own.filter { $0.status >= 500 }
    let cause = before.assessment.causes.first(where: remedy.repairedCause.matches)
    let restsOnRefusals = cause?.supporting.contains("http/requests-refused") == true
    // A refusal is an ordinary answer, unless it is what shows the fault, or a change to be wrong.
    let countsRefusals = restsOnRefusals || errors.isEmpty && doubtsChanges
    requests = countsRefusals ? own.filter { $0.status >= 400 } : errors
    guard requests.isEmpty else { return }
    for container in before.containers where failed.union(members).contains(container.service) {
      let state = container.state
      // A health check that failed is itself the work to wait for.
      guard let start = state.started, state.health?.status != "unhealthy",
        before.troubled.contains(container.service)
      else { continue }
      if !container.hasProcess, !remedy.files.isEmpty {
        period = max(period, state.finished?.seconds(since: start) ?? 0)
      }
      let error = before.errors.filter { $0.subject?.name == container.service }
        .max { $0.last ?? start < $1.last ?? start }
      guard before.running.contains(container.service), let last = error?.last ?? cause?.last,
        last.seconds(since: start) > Self.startSeconds
      else { continue }
      workers.insert(container.service)
      guard let error, let first = error.first, error.count > 1 else { continue }
      period = max(period, last.seconds(since: first) / Double(error.count - 1))
    }
  }

  /// A sentence on what a diagnosis does not show yet; nil if it shows all.
  mutating func gap(in now: FixDiagnosis, since repair: Timestamp, after seconds: Double) -> String?
  {
    let open = requests.filter { !hasSucceeded($0, in: now) }.map(\.route).distinct().sorted()
    if !open.isEmpty { return "Not tried again since the repair: \(open.listed(max: 8))." }
    let lastLine = workers.compactMap { now.lastRecords[$0]?.seconds(since: repair) }.max() ?? 0
    // One new error is too little for a verdict, and its last line may look ordinary.
    let count = workers.map(now.errorCount).reduce(0, +)
    workErrors = (count, count > workErrors.count ? max(seconds, lastLine) : workErrors.seen)
    if let worker = workers.subtracting(now.jobs).min(),
      lastLine <= max(Self.startSeconds, workErrors.seen)
    {
      return "\(worker) has logged no work since its start or its last error."
    }
    if seconds - workErrors.seen < period, !now.jobs.isSuperset(of: services) {
      return "The fault took \(Int(period)) s to show, and that time has not passed yet."
    }
    let unproven = now.changes.first { doubtsChanges && requests.isEmpty && !$0.hasWorkedSince }
    let silent = services.first { now.work(of: $0) == nil } ?? unproven?.service
    return silent.map { "\($0) logs no error, but nothing shows yet that it works." }
  }

  func sentences(in now: FixDiagnosis) -> [String] {
    let served = requests.map(\.route).distinct().sorted().listed(max: 8)
    return (requests.isEmpty ? [] : ["Works again: \(served)."]) + services.compactMap(now.work)
  }

  private func hasSucceeded(_ failed: RecentRequest, in now: FixDiagnosis) -> Bool {
    now.requests.contains { new in
      new.status < 400 && new.service == failed.service && new.route == failed.route
        && new.time > failed.time
    }
  }
}
