/// A union-find structure over the indices `0..<count`.
package struct DisjointSets {
  private var parents: [Int]

  package init(count: Int) {
    parents = Array(0..<count)
  }

  /// The index that identifies the group of an index.
  package mutating func representative(of index: Int) -> Int {
    var index = index
    while parents[index] != index {
      parents[index] = parents[parents[index]]
      index = parents[index]
    }
    return index
  }

  package mutating func unite(_ one: Int, _ other: Int) {
    parents[representative(of: one)] = representative(of: other)
  }
}
