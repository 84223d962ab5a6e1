/// What a copy did, or would do.
package struct CopyReport: Equatable, Sendable {
  /// The objects that one node holds itself; incomplete if a request for them failed.
  package struct Count: Equatable, Sendable {
    package var server: String
    /// In a plan it is the server's count, which may be too high.
    package var total = 0
    /// Those of `total` that the listing of a source has left out.
    package var unlisted: Int = 0
    package var isComplete = true

    mutating func add(_ count: Int?) {
      total += count ?? 0
      if count == nil { isComplete = false }
    }
  }

  /// One collection.
  package struct Collection: Equatable, Sendable {
    package var name: String
    /// Whether the target had no collection of this name.
    package var isNew = false
    package var tally = CopyTally()
    package var sources: [Count] = []
    package var targets: [Count] = []
    /// Why it was not copied, or not to its end.
    package var failure: String?
    /// What differs, could not be seen or cannot be kept, apart from single objects.
    package var gaps: [String] = []
    /// Whether one of the gaps is about tenants that a source does not show.
    package var hasUnseenTenants = false
    /// Side effects that the user should know of; they are no failure.
    package var notes: [String] = []
    /// What was found and changes no object's meaning, such as another number of shards.
    package var remarks: [String] = []
    /// In a plan, what would become of the objects that both sides have; nil if none was read.
    package var forecast: CopyTally?
    /// What has vanished since an earlier copy, if single deletes hardly explain it.
    package var vanished: String?
    /// The first ids that the comparison found on the target, and took for deleted; none of tenants.
    package var arrivedIDs: [String] = []
    package var deletedIDs: [String] = []

    /// Ids are spread over shards by their hash, so these few reach every shard.
    package static let maxArrivedIDs: Int = 50
    package static let maxDeletedIDs: Int = 2_000

    /// The nodes of the target that hold fewer objects than the comparison found there.
    package var lagging: [Count] {
      targets.filter { $0.isComplete && $0.total < tally.compared - tally.absent }
    }

    /// The sources that hold more objects than they listed.
    package var unlisted: [Count] { failure == nil ? sources.filter { $0.unlisted > 0 } : [] }

    /// Whether the comparison found everything of the sources on the target.
    package var isComplete: Bool {
      failure == nil && gaps.isEmpty && tally.isComplete && lagging.isEmpty && unlisted.isEmpty
    }
  }

  /// Whether it only reports what a copy would do.
  package var isPlan = false
  package var collections: [Collection] = []
  /// What could not be seen or copied and belongs to no single collection.
  package var gaps: [String] = []
  /// Why it stopped early; nil if it finished.
  package var stopped: String?

  package init(isPlan: Bool = false, collections: [Collection] = []) {
    (self.isPlan, self.collections) = (isPlan, collections)
  }

  package var isComplete: Bool {
    stopped == nil && gaps.isEmpty && collections.allSatisfy(\.isComplete)
  }

  /// Whether there is anything to copy, or something that cannot be.
  package var hasWork: Bool {
    !gaps.isEmpty
      || collections.contains { collection in
        collection.failure != nil || !collection.gaps.isEmpty
          || collection.sources.contains { !$0.isComplete || $0.total > 0 }
      }
  }

  /// What became of the objects of all collections.
  package var total: CopyTally {
    collections.reduce(into: CopyTally()) { $0.add($1.tally) }
  }
}
