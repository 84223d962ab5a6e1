import Basics
import Platform
import Redaction

/// The private file with the user's random key, with which good states hash their secrets.
struct KeyFile: Sendable {
  let path: String

  /// How often, and after how many seconds, the lock is tried again.
  private static let lockWait = (attempts: 200, pause: 0.01)

  var stored: HashKey? { HashKey(StateFile(path).bytes) }

  /// The stored key, which the first call creates; one that cannot be stored holds for this run.
  func key() -> HashKey {
    if let stored { return stored }
    let new = HashKey()
    guard let lock = lock() else { return new }
    return withExtendedLifetime(lock) {
      if stored == nil { try? StateFile(path).write(new.bytes) }
      return stored ?? new
    }
  }

  private func lock() -> FileDescriptor? {
    do {
      try FileSystem.makeFolders(path.folderPrefix)
      for _ in 0..<Self.lockWait.attempts {
        if let lock = try FileSystem.lock(path + ".lock") { return lock }
        Poller.sleep(seconds: Self.lockWait.pause)
      }
    } catch {
      return nil
    }
    return nil
  }
}
