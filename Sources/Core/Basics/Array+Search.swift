extension Array {
  /// The first index of a sorted array whose element is not `isBefore`, found by halving.
  @inlinable @inline(__always)
  package func insertionIndex(after isBefore: (Element) -> Bool) -> Int {
    var (low, high) = (0, count)
    while low < high {
      let middle = (low + high) / 2
      if isBefore(self[middle]) { low = middle + 1 } else { high = middle }
    }
    return low
  }
}
