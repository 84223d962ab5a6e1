import Basics
import JSON

/// The damage that was seen on one node, and that no test has ruled out since.
///
/// The engine soon forgets a kill or a change of image, and an index test can time out. So what was
/// seen is kept between runs, and missing evidence ends nothing.
package struct KnownDamage: Equatable, Sendable {
  /// The indexes that have not passed a test since a kill, or since a repair has filled them.
  private var suspected: [IndexReading] = []
  /// The gaps, as the last test that could decide has counted them.
  package private(set) var gaps: [IndexReading] = []
  /// The image that the node had before it got an older one.
  package var newerImage: String?
  /// The second since 1970 in which its data began anew; earlier images have never seen that data.
  package var dataSince: Int?
  /// The starts, in seconds since 1970, of the last run with signs of a kill, and the last that passed.
  private var runAfterKill: Int?
  private var passedRun: Int?
  /// The indexes whose compressed vectors were mixed up; no test shows that, and a rebuild ends it.
  private var overwritten: [IndexReading] = []
  /// The tenants that were inactive, and under no suspicion, when they were last seen.
  private var closedTenants: Set<String> = []
  /// The latest readings, and the start of the run for which they hold.
  private var progress: [IndexReading] = []
  private var progressRun: Int?
  /// By collection, the id or tenant after which the next comparison of replicas goes on.
  package private(set) var comparisonStarts: [String: String] = [:]

  private static let maxIndexes = 1000
  private static let maxReadings = 50_000
  private static let allIndexes = IndexReading(collection: "", result: .unknown(.noAnswer))

  package init() {}

  package var isSuspected: Bool { !suspected.isEmpty }
  package var isOpen: Bool { isSuspected || !gaps.isEmpty || !overwritten.isEmpty }
  /// Whether it has the readings of a test.
  package var hasReadings: Bool { progressRun != nil }
  /// The time, in seconds since 1970, before which every kill is noted or ruled out.
  package var accountedUntil: Int { max(runAfterKill ?? 0, passedRun ?? 0) }

  /// What a test has to know; with a run, it goes on where the last one of that run stopped.
  package func history(resuming run: Int?) -> IndexTest.History {
    let earlier: [IndexReading] = run != nil && run == progressRun ? progress : []
    return IndexTest.History(
      earlier: Dictionary(earlier.map { ($0.name, $0) }) { first, _ in first },
      overwritten: Set(overwritten.map(\.name)), isDamaged: isOpen)
  }

  /// Whether a report tests the indexes: a kill before a run may have left no sign.
  package func needsTest(in run: Int) -> Bool { isOpen || passedRun != run }

  /// Notes the signs of an unclean end; they stay in a log after the test of that run has passed.
  package mutating func noteKill(before run: Int) {
    // A pass without readings may cover kinds of index for which the test proves nothing.
    let isNew: Bool = passedRun == run ? !hasReadings : runAfterKill != run
    if isNew { suspected = [Self.allIndexes] }
    runAfterKill = run
  }

  /// Notes that a repair has filled the node, which unlike a kill also opens inactive tenants.
  package mutating func suspectAll() {
    suspected = [Self.allIndexes]
    closedTenants = []
    progress = []
  }

  /// Ends all doubt about indexes that were rebuilt, and show no gap since.
  package mutating func noteRebuild(of indexes: [IndexReading], in run: Int) {
    let names = Set(indexes.map(\.name))
    func isRebuilt(_ index: IndexReading) -> Bool { names.contains(index.name) }
    suspected.removeAll(where: isRebuilt)
    gaps.removeAll(where: isRebuilt)
    overwritten.removeAll(where: isRebuilt)
    runAfterKill = run
  }

  /// Whether a reading is unknown, and leaves a kill or a gap open by that.
  package func isLeftOpen(by reading: IndexReading) -> Bool {
    guard reading.result.reason != nil, !stayedClosed(reading) else { return false }
    return [suspected, gaps, overwritten].joined().contains {
      $0.covers(reading) || reading.covers($0)
    }
  }

  /// Whether a tenant is as inactive as before; deactivating it closed its shard in order.
  private func stayedClosed(_ reading: IndexReading) -> Bool {
    reading.result == .unknown(.inactive) && reading.tenantPath.map(closedTenants.contains) == true
  }

  /// Takes in a test of all indexes of the node; without a run, the next report tests again.
  package mutating func note(_ readings: [IndexReading], in run: Int?) {
    noteTenants(in: readings)
    noteProgress(readings, in: run)
    let open: [IndexReading] = readings.filter { $0.result != .passed && !stayedClosed($0) }
    let decided = Set(readings.filter { $0.result.reason == nil }.map(\.name))
    // An index for which no reading stands was deleted.
    func isUndecided(_ index: IndexReading) -> Bool {
      !decided.contains(index.name) && open.contains { !$0.isGap && $0.covers(index) }
    }
    let narrowed: [IndexReading] = open.filter { index in
      index.unfiltered > 0 || suspected.contains { $0.covers(index) }
    }
    suspected = (narrowed + suspected.filter(isUndecided)).distinct(by: \.name)
    gaps = open.filter(\.isGap) + gaps.filter(isUndecided)
    if max(gaps.count, suspected.count) > Self.maxIndexes { suspected = [Self.allIndexes] }
    gaps = Array(gaps.prefix(Self.maxIndexes))
    let mixed: [IndexReading] =
      open.filter { $0.result == .unknown(.sharedCodes) }
      + overwritten.filter { index in open.contains { $0.covers(index) } }
    overwritten = Array(mixed.distinct(by: \.name).prefix(Self.maxIndexes))
    if readings.allSatisfy({ $0.result == .passed }) { passedRun = run }
    if open.contains(where: { $0.unfiltered > 0 }) { passedRun = nil }
  }

  /// Takes in how far the comparisons of a report have come in which this service took part.
  package mutating func noteComparisons(in cluster: ClusterView, of service: String) {
    for (collection, comparison) in cluster.views.flatMap(\.comparisons)
    where comparison.replicas.contains(where: { $0.service == service }) {
      comparisonStarts[collection] = comparison.nextStart
    }
    if comparisonStarts.count > Self.maxIndexes { comparisonStarts = [:] }
  }

  private mutating func noteTenants(in readings: [IndexReading]) {
    let closed = readings.filter { $0.result == .unknown(.inactive) && !isLeftOpen(by: $0) }
    closedTenants.subtract(readings.compactMap(\.tenantPath))
    if closedTenants.count > Self.maxReadings { closedTenants = [] }
    closedTenants.formUnion(closed.compactMap(\.tenantPath))
  }

  private mutating func noteProgress(_ readings: [IndexReading], in run: Int?) {
    let isCutShort: Bool = readings.contains { $0.result == .unknown(.tooSlow) }
    let earlier: [IndexReading] = run == progressRun && isCutShort ? progress : []
    let reusable = (readings + earlier).distinct(by: \.name).filter {
      $0.result.holdsForRun || $0.checkpoint != nil
    }
    progress = run == nil ? [] : Array(reusable.prefix(Self.maxReadings))
    progressRun = run ?? 0
  }

  package var text: String {
    var members: [String: JSONValue] = [
      "killed": .bool(isSuspected), "suspected": .array(suspected.map(\.json)),
      "gaps": .array(gaps.map(\.json)), "overwritten": .array(overwritten.map(\.json)),
      "progress": .array(progress.map(\.json)),
      "closedTenants": .array(closedTenants.sorted().map(JSONValue.string)),
    ]
    members["comparisonStarts"] = .object(comparisonStarts.mapValues(JSONValue.string))
    members["progressRun"] = progressRun.map { .number(Double($0)) }
    members["newerImage"] = newerImage.map(JSONValue.string)
    members["dataSince"] = dataSince.map { .number(Double($0)) }
    members["runAfterKill"] = runAfterKill.map { .number(Double($0)) }
    members["passedRun"] = passedRun.map { .number(Double($0)) }
    return JSONValue.object(members).line + "\n"
  }

  /// Reads `text`; after one that cannot be read, the next report tests the node.
  package init(_ bytes: [UInt8]) {
    guard let value = JSONValue(bytes) else { return }
    func indexes(_ key: String, limit: Int = Self.maxIndexes) -> [IndexReading] {
      (value[key]?.elements ?? []).prefix(limit).compactMap(IndexReading.init)
    }
    (suspected, gaps) = (indexes("suspected"), indexes("gaps"))
    if suspected.isEmpty, value["killed"]?.bool == true { suspectAll() }
    (newerImage, runAfterKill) = (value["newerImage"]?.string, value["runAfterKill"]?.integer)
    dataSince = value["dataSince"]?.integer
    overwritten = indexes("overwritten")
    progress = indexes("progress", limit: Self.maxReadings)
    progressRun = value["progressRun"]?.integer
    comparisonStarts = (value["comparisonStarts"]?.members ?? [:]).compactMapValues(\.string)
      .filter { TenantList.isPlain($0.value) }
    closedTenants = Set((value["closedTenants"]?.elements ?? []).compactMap(\.string))
    // Older releases let large and inactive indexes pass without a test.
    if value["suspected"] != nil { passedRun = value["passedRun"]?.integer }
  }
}

extension IndexReading {
  /// `COLLECTION/TENANT`; nil without a tenant.
  fileprivate var tenantPath: String? { tenant.map { "\(collection)/\($0)" } }
}
