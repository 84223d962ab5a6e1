/// Decides which shards of other volumes the temporary node of one old cluster opens next.
///
/// A temporary node serves the shards that its own schema names, its slots. A shard fits the slot of
/// its name. Without tenants it fits any slot, since a listing reads all of them.
struct ShardGathering: Equatable, Sendable {
  /// The slots of one collection.
  struct Slots: Equatable, Sendable {
    var names: Set<String>
    var hasTenants = false
    /// Whether the collection was made anew, and filled with all shard folders of this volume.
    var isRebuilt = false
  }

  /// A shard and the `FOLDER/SHARD` that it becomes.
  struct Move: Equatable, Sendable {
    var copy: ShardCopy
    var slot: String
  }

  private(set) var moves: [Move] = []
  /// The slots that are emptied first, so that no object is listed twice.
  private(set) var cleared: [String] = []

  /// Whether the temporary node of a service serves a shard where it lies.
  static func isServed(_ copy: ShardCopy, by service: String, slots: [String: Slots]) -> Bool {
    guard copy.service == service, let own = slots[copy.folder] else { return false }
    return own.isRebuilt || own.names.contains(copy.shard)
  }

  /// `held` are the node's own shards that still have to be read: their slots are not touched.
  init(slots: [String: Slots], held: [ShardCopy], candidates: [ShardCopy], usesAnySlot: Bool) {
    let byFolder: [String: [ShardCopy]] = Dictionary(grouping: candidates, by: \.folder)
    for (folder, own) in slots.sorted(by: { $0.key < $1.key }) {
      let taken = Set(held.filter { $0.folder == folder }.map(\.shard))
      guard taken.isEmpty || !own.isRebuilt else { continue }
      let free: Set<String> = own.names.subtracting(taken)
      let offered: [ShardCopy] = (byFolder[folder] ?? []).sorted {
        $0.bytes == $1.bytes ? $0.key < $1.key : $0.bytes > $1.bytes
      }
      var unfilled = free
      var found: [Move] = []
      for copy in offered where unfilled.remove(copy.shard) != nil {
        found.append(Move(copy: copy, slot: copy.path))
      }
      // One at a time: shards of different clusters can hold the same id.
      if found.isEmpty, usesAnySlot, !own.hasTenants, taken.isEmpty, let copy = offered.first,
        let slot = free.min()
      {
        found = [Move(copy: copy, slot: "\(folder)/\(slot)")]
      }
      guard !found.isEmpty else { continue }
      moves += found
      cleared += own.hasTenants ? found.map(\.slot) : free.sorted().map { "\(folder)/\($0)" }
    }
  }
}

extension ClusterRepair {
  /// Copies shards into the old data of a node whose temporary node is closed.
  func gather(_ gathering: ShardGathering, into node: RepairNode, aside: [String]) throws {
    guard !gathering.moves.isEmpty else { return }
    try script(Self.clearSlots, on: node, in: Self.asideFolder, reading: gathering.cleared)
    for other in nodes {
      let path: String =
        aside.contains(other.service) ? "\(other.dataPath)/\(Self.asideFolder)" : other.dataPath
      var rest = gathering.moves.filter { $0.copy.service == other.service }[...]
      while !rest.isEmpty {
        // The paths are arguments, whose number is limited.
        let moves = Array(rest.prefix(200))
        rest = rest.dropFirst(moves.count)
        let pairs: [String] = moves.flatMap { [$0.copy.path, $0.slot] }
        try transfer(moves.map(\.copy.path), from: other, at: path) { file in
          try script(Self.fillSlots, on: node, in: Self.asideFolder, pairs, input: file)
        }
        host.logProgress("took \(moves.map(\.copy).summary) into the old data of \(node.service)")
      }
    }
  }

  private static let hasObjects = #"""
    has_objects() { [ -d "$1/lsm/objects" ] && [ -n "$(find "$1/lsm/objects" -type f -size +0)" ]; }
    """#

  /// What a slot held first is kept in `.replaced`; all later contents are copies, and are removed.
  private static let clearSlots = #"""
    \#(hasObjects)
    while read -r slot; do
      has_objects "./$slot" || continue
      mkdir -p ".replaced/${slot%/*}"
      if [ -e ".replaced/$slot" ]; then rm -r "./${slot:?}"; else mv "./$slot" ".replaced/$slot"; fi
    done
    """#

  /// Takes pairs of a shard in the archive and its slot; it fails rather than replace any object.
  private static let fillSlots = #"""
    \#(hasObjects)
    [ ! -e .gathered ] || rm -r .gathered
    mkdir .gathered
    tar -C .gathered -xf -
    while [ $# -gt 0 ]; do
      shard=.gathered/${1:?} slot=./${2:?}
      if has_objects "$slot" || ! has_objects "$shard"; then exit 1; fi
      [ ! -e "$slot" ] || rm -r "$slot"
      mkdir -p "${slot%/*}"
      mv "$shard" "$slot"
      shift 2
    done
    rm -r .gathered
    """#
}
