import Basics

/// Chooses the objects whose content is compared.
package enum ContentSample {
  private static let perCollection = 100
  private static let minPerTenant = 5

  /// The size of the sample of a collection, or of each of its tenants.
  package static func size(forEachOf partitions: Int) -> Int {
    max(minPerTenant, perCollection / max(1, partitions))
  }

  /// The first ids of a listing.
  static func firstIDs(_ size: Int, of listing: ObjectListing) throws(TestResult.Reason)
    -> [String]
  {
    try listing.page(after: "").prefix(size).map(\.id)
  }

  /// Half are the latest writes, which a repair has most likely copied; the rest are spread over all.
  ///
  /// At the deadline, it chooses among the objects that it has listed so far.
  static func ids(
    _ size: Int, of listing: ObjectListing, until deadline: ContinuousClock.Instant? = nil
  ) throws(TestResult.Reason) -> [String] {
    var latest: [ListedObject] = []
    var spread: [(rank: UInt64, id: String)] = []
    var page: [ListedObject] = try listing.page(after: "")
    while let last = page.last {
      latest = Array((latest + page).sorted { $0.written > $1.written }.prefix(size / 2))
      // The hash mixes its first bytes best, and ids that are counted up differ in their last.
      spread += page.map { (FNV.hash($0.id.utf8.reversed()), $0.id) }
      spread = Array(spread.sorted { $0.rank < $1.rank }.prefix(size))
      if let deadline, deadline <= .now { break }
      page = try listing.page(after: last.id)
    }
    return (latest.map(\.id) + spread.map(\.id)).distinct().prefix(size).sorted()
  }
}
