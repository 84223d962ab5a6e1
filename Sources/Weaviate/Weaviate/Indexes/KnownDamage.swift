import JSON

/// The damage that was seen on one node, and that no test has ruled out since.
///
/// The engine soon forgets a kill or a change of image, and an index test can time out. So what was
/// seen is kept between runs, and missing evidence ends nothing.
package struct KnownDamage: Equatable, Sendable {
  /// Whether the node ended without a shutdown, and its indexes have not passed a test since.
  package private(set) var wasKilled = false
  /// The gaps, as the last test that could decide has counted them.
  package private(set) var gaps: [IndexReading] = []
  /// The image that the node had before it got an older one.
  package var newerImage: String?
  /// The start of the run in which the indexes last passed, in seconds since 1970.
  private var passedRun: Int?

  private static let maxGaps = 100

  package init() {}

  /// Notes the signs of an unclean end; they stay in a log after the test of that run has passed.
  package mutating func noteKill(before run: Int) {
    if passedRun != run { wasKilled = true }
  }

  /// Takes in a test of all indexes of the node.
  package mutating func note(_ readings: [IndexReading], in run: Int) {
    let open: [IndexReading] = readings.filter { !$0.isComplete && !$0.isTooLarge }
    // A test that runs out of time leaves one reading for the rest of a collection.
    let undecided: [IndexReading] = gaps.filter { gap in
      let again: IndexReading? =
        readings.first { $0.name == gap.name } ?? open.first { $0.name == gap.collection }
      return again.map { open.contains($0) && !$0.isGap } ?? false
    }
    gaps = Array((open.filter(\.isGap) + undecided).prefix(Self.maxGaps))
    guard open.isEmpty, wasKilled || passedRun != nil else { return }
    (wasKilled, passedRun) = (false, run)
  }

  package var text: String {
    var members: [String: JSONValue] = [
      "killed": .bool(wasKilled), "gaps": .array(gaps.map(\.json)),
    ]
    members["newerImage"] = newerImage.map(JSONValue.string)
    members["passedRun"] = passedRun.map { .number(Double($0)) }
    return JSONValue.object(members).line + "\n"
  }

  /// Reads `text`; what cannot be read is no damage.
  package init(_ bytes: [UInt8]) {
    guard let value = JSONValue(bytes) else { return }
    wasKilled = value["killed"]?.bool ?? false
    gaps = (value["gaps"]?.elements ?? []).prefix(Self.maxGaps).compactMap(IndexReading.init)
    newerImage = value["newerImage"]?.string
    passedRun = value["passedRun"]?.integer
  }
}
