import Basics

/// The snapshot of one service while it is planned, with all that speaks against it or its parts.
struct SnapshotDraft {
  var plan: SnapshotPlan
  /// Why there can be no snapshot at all.
  var obstacles: [String] = []
  /// The paths that are no parts, and the parts that a restore could not replace.
  var gaps: [(path: String, reason: String)] = []
  var refusals: [(part: Snapshot.Part, reason: String)] = []
  /// The parts without which the others must not be restored.
  var essential: [Snapshot.Part] = []
  var memoryPaths: [String] = []
  var projectFolders: [String] = []
  var manualDump: [String]?
  private var hasContent = false

  static let inMemory: String = "it is on a tmpfs, which a stop empties"

  init(plan: SnapshotPlan) { self.plan = plan }

  /// Leaves out what the snapshot of another service has, and what is known to be refused.
  mutating func drop(coveredBy covered: [Snapshot.Part]) {
    plan.snapshot.parts.removeAll { part in
      !essential.contains(part) && covered.contains { other in other.contains(part) }
    }
    dropRefused()
  }

  mutating func apply(_ check: SnapshotCheck) {
    let answers = plan.snapshot.parts.enumerated().map { ($1, check.answer(forPartAt: $0)) }
    for case (let part, .obstacle(let reason)) in answers { refusals.append((part, reason)) }
    dropRefused()
    plan.kilobytes = 0
    for case (let part, .kilobytes(let size)) in answers where plan.snapshot.parts.contains(part) {
      hasContent = true
      plan.kilobytes = plan.kilobytes.flatMap { sum in size.map { size in sum + size } }
    }
  }

  private mutating func dropRefused() {
    for (part, reason) in refusals where plan.snapshot.parts.contains(part) {
      if essential.contains(part) {
        obstacles.append("\(part.name): \(reason)")
      } else {
        gaps.append((part.name, reason))
        plan.snapshot.parts.removeAll { $0.name == part.name && $0.container == part.container }
      }
    }
    refusals = []
  }

  func add(to protection: inout DataProtection) {
    let service = plan.snapshot.title
    guard obstacles.isEmpty else {
      protection.uncopied.append(
        UncopiedData(owner: service, reasons: obstacles, manualDump: manualDump))
      return
    }
    if hasContent { protection.plans.append(plan) }
    protection.projectFolders += projectFolders.map { path in (service, path) }
    let lacking = gaps + memoryPaths.map { path in (path, Self.inMemory) }
    protection.uncopied += lacking.distinct(by: \.path).map { gap in
      UncopiedData(owner: service, path: gap.path, reasons: [gap.reason])
    }
  }
}
