/// What became of the objects of a collection.
package struct CopyTally: Equatable, Sendable {
  package var copied = 0
  /// Those of `copied` that took the place of an older version.
  package var replaced = 0
  /// Writes that followed a change of a source during the copy.
  package var updated = 0
  /// Objects whose reference lists were written.
  package var referring = 0
  /// Already there, with the same properties and vectors.
  package var present = 0
  /// Not replaced, because the target has other content that was written later.
  package var kept = 0
  /// Objects that the target refused, and tenants that could not be read.
  package var failed = 0
  /// Objects that the final comparison read from the sources.
  package var compared = 0
  /// Objects that it left out, since they were copied earlier and then deleted on the target.
  package var deleted = 0
  /// Those of `compared` that the target lacks or has with other content.
  package var different = 0
  /// Those of `different` that the target lacks.
  package var absent = 0
  /// Those of `different` that another pass would write.
  var outdated = 0
  /// Those of `different` whose version on the target may be the copy of an older one.
  package var undecided = 0
  /// Objects that differ only in a vector that the source's version does not have.
  package var extraVectors = 0
  /// References that were left out because their object exists nowhere.
  package var danglingReferences = 0
  /// Objects that were copied without a vector whose index was dropped.
  package var droppedVectors = 0
  /// The first failures and differences.
  var entries: [Sample] = []

  /// What went wrong with one object or tenant.
  struct Sample: Equatable, Sendable {
    let subject: String
    let message: String
    var isTenant = false
  }

  private static let maxSamples = 10

  /// The first failures and differences, as `id: message`.
  package var samples: [String] { entries.map { "\($0.subject): \($0.message)" } }

  /// The objects that the writing pass has handled.
  package var read: Int { copied + present + kept + failed }

  /// Whether nothing failed, differs or was left out.
  package var isComplete: Bool {
    failed + different + extraVectors + danglingReferences + droppedVectors == 0
  }

  /// Forgets what a comparison found; `earlier` are the samples from before it.
  mutating func resetComparison(to earlier: [Sample]) {
    (compared, different, absent, outdated, undecided) = (0, 0, 0, 0, 0)
    (extraVectors, danglingReferences, droppedVectors) = (0, 0, 0)
    deleted = 0
    entries.removeAll { !earlier.contains($0) && !$0.isTenant }
  }

  mutating func fail(_ id: String, _ message: String) {
    failed += 1
    addSample(id, message)
  }

  /// Counts a tenant that is left out, which no later comparison sees again.
  mutating func fail(tenant: String, _ message: String) {
    failed += 1
    add(sample: Sample(subject: "tenant \(tenant)", message: message, isTenant: true))
  }

  /// Adds a sample; only the first message for an id is kept, because it gives the reason.
  mutating func addSample(_ id: String, _ message: String) {
    add(sample: Sample(subject: id, message: message))
  }

  private mutating func add(sample: Sample) {
    let isNew = !entries.contains { $0.subject == sample.subject }
    if isNew, entries.count < Self.maxSamples { entries.append(sample) }
  }

  mutating func add(_ other: CopyTally) {
    copied += other.copied
    replaced += other.replaced
    updated += other.updated
    referring += other.referring
    absent += other.absent
    outdated += other.outdated
    undecided += other.undecided
    extraVectors += other.extraVectors
    present += other.present
    kept += other.kept
    failed += other.failed
    compared += other.compared
    deleted += other.deleted
    different += other.different
    danglingReferences += other.danglingReferences
    droppedVectors += other.droppedVectors
    for sample in other.entries { add(sample: sample) }
  }
}
