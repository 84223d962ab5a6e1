package import LogStream

/// A text of any size that is stored nowhere, and is requested anew for each reader.
package final class RepeatableStream: Sendable, Equatable {
  let open: @Sendable () -> any ByteSource

  package init(open: @escaping @Sendable () -> any ByteSource) { self.open = open }

  package static func == (left: RepeatableStream, right: RepeatableStream) -> Bool {
    left === right
  }
}
