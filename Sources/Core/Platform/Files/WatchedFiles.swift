import Synchronization

/// Tells whether this process has opened a file for reading, under any of its names.
///
/// Folders, labels of containers and compose files all lead to further files, so only the place
/// that opens them knows every input of a run.
package enum WatchedFiles {
  /// Whether each watched file was opened, by its identity.
  private static let opened = Mutex<[[UInt64]: Bool]>([:])

  package static func watch(_ file: FileMetadata) { opened.withLock { $0[file.identity] = false } }

  package static func forget(_ file: FileMetadata) { opened.withLock { $0[file.identity] = nil } }

  package static func isWatched(_ file: FileMetadata) -> Bool {
    opened.withLock { files in files[file.identity] != nil }
  }

  /// Whether a file is watched, and was opened since.
  package static func wasRead(_ path: String) -> Bool {
    guard let file = try? FileMetadata(path: path) else { return false }
    return opened.withLock { $0[file.identity] == true }
  }

  static func noteOpening(of file: FileDescriptor) {
    opened.withLock { files in
      guard !files.isEmpty, let identity = file.metadata?.identity else { return }
      files[identity]? = true
    }
  }
}
