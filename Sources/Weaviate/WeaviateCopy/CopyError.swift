/// The error that stops a copy; its message says where, why, and what to do next.
struct CopyError: Error, Equatable {
  var message: String
  /// Whether only one collection or tenant ends by it, and the others can still be copied.
  var isPartial = false
  /// Whether the server refused the key, and so changed nothing.
  var isDenied = false
}
