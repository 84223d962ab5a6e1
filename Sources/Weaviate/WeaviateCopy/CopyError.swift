/// The error that stops a copy; its message says where, why, and what to do next.
package struct CopyError: Error, Equatable {
  package var message: String
  /// Whether the error stops the copy of one collection or tenant only, so that the others go on.
  var isPartial = false
  /// Whether the server refused the key, and so changed nothing.
  var isDenied = false
}
