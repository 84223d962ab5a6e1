/// What stays the same when a program logs a line again, or answers a request again.
package struct LineKind {
  /// A hash of the wording, or of a request's method and path; it is stored in good states.
  package let id: UInt64
  /// The status of a request; nil for any other line.
  package let status: Int?

  package init(_ line: UnsafeRawBufferPointer) {
    let request = LoggedRequest(line)
    (id, status) = (request?.kind ?? FailureTally.shape(of: line), request?.status)
  }

  /// The path of the request that a line reports, without its query.
  package static func path(in line: UnsafeRawBufferPointer) -> [UInt8]? {
    LoggedRequest(line)?.path.map { Array(line[$0]) }
  }
}
