/// Why a copy does not go on: where, what, and what to do next.
struct CopyStop: Error, Equatable {
  var words: String
  /// Whether only one collection or tenant ends by it, and the others can still be copied.
  var isPartial = false
}
