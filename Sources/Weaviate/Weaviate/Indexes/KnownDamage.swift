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
  /// The starts, in seconds since 1970, of the last run with signs of a kill, and the last that passed.
  private var runAfterKill: Int?
  private var passedRun: Int?

  private static let maxIndexes = 1000
  private static let allIndexes = IndexReading(collection: "", result: .unknown(.noAnswer))

  package init() {}

  package var isSuspected: Bool { !suspected.isEmpty }
  package var isOpen: Bool { isSuspected || !gaps.isEmpty }

  /// Whether a report tests the indexes: a kill before a run may have left no sign.
  package func needsTest(in run: Int) -> Bool { isOpen || passedRun != run }

  /// Notes the signs of an unclean end; they stay in a log after the test of that run has passed.
  package mutating func noteKill(before run: Int) {
    if runAfterKill != run, passedRun != run { suspectAll() }
    runAfterKill = run
  }

  package mutating func suspectAll() { suspected = [Self.allIndexes] }

  /// Whether a reading is unknown, and leaves a kill or a gap open by that.
  package func isLeftOpen(by reading: IndexReading) -> Bool {
    reading.result.reason != nil
      && (suspected + gaps).contains { $0.covers(reading) || reading.covers($0) }
  }

  /// Takes in a test of all indexes of the node; without a run, the next report tests again.
  package mutating func note(_ readings: [IndexReading], in run: Int?) {
    let open: [IndexReading] = readings.filter { $0.result != .passed }
    let decided = Set(readings.filter { $0.result.reason == nil }.map(\.name))
    // An index for which no reading stands was deleted.
    func isUndecided(_ index: IndexReading) -> Bool {
      !decided.contains(index.name) && open.contains { !$0.isGap && $0.covers(index) }
    }
    let narrowed: [IndexReading] = open.filter { index in suspected.contains { $0.covers(index) } }
    suspected = (narrowed + suspected.filter(isUndecided)).distinct(by: \.name)
    gaps = open.filter(\.isGap) + gaps.filter(isUndecided)
    if max(gaps.count, suspected.count) > Self.maxIndexes { suspectAll() }
    gaps = Array(gaps.prefix(Self.maxIndexes))
    if open.isEmpty { passedRun = run }
  }

  package var text: String {
    var members: [String: JSONValue] = [
      "killed": .bool(isSuspected), "suspected": .array(suspected.map(\.json)),
      "gaps": .array(gaps.map(\.json)),
    ]
    members["newerImage"] = newerImage.map(JSONValue.string)
    members["runAfterKill"] = runAfterKill.map { .number(Double($0)) }
    members["passedRun"] = passedRun.map { .number(Double($0)) }
    return JSONValue.object(members).line + "\n"
  }

  /// Reads `text`; after one that cannot be read, the next report tests the node.
  package init(_ bytes: [UInt8]) {
    guard let value = JSONValue(bytes) else { return }
    func indexes(_ key: String) -> [IndexReading] {
      (value[key]?.elements ?? []).prefix(Self.maxIndexes).compactMap(IndexReading.init)
    }
    (suspected, gaps) = (indexes("suspected"), indexes("gaps"))
    if suspected.isEmpty, value["killed"]?.bool == true { suspectAll() }
    (newerImage, runAfterKill) = (value["newerImage"]?.string, value["runAfterKill"]?.integer)
    // Older releases let large and inactive indexes pass without a test.
    if value["suspected"] != nil { passedRun = value["passedRun"]?.integer }
  }
}
