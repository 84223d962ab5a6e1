extension FailureTally {
  /// The status of the request that a line reports; nil for any other line.
  package static func status(ofRequest line: UnsafeRawBufferPointer) -> Int? {
    LoggedRequest(line.firstLine)?.status
  }
}
