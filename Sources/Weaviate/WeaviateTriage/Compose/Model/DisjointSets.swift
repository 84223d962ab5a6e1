/// A union-find structure over the indices `0..<count`.
struct DisjointSets {
  private var parents: [Int]

  init(count: Int) {
    parents = Array(0..<count)
  }

  /// The index that identifies the group of an index.
  mutating func representative(of index: Int) -> Int {
    var index = index
    while parents[index] != index {
      parents[index] = parents[parents[index]]
      index = parents[index]
    }
    return index
  }

  mutating func unite(_ one: Int, _ other: Int) {
    parents[representative(of: one)] = representative(of: other)
  }
}
