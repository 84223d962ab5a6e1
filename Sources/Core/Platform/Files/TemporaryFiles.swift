#if canImport(Darwin)
import Darwin
#else
import Glibc
#endif
import Synchronization

/// Removes the temporary files of the process when a signal ends it.
///
/// A signal handler may neither allocate nor lock, so the paths are kept in fixed slots.
package enum TemporaryFiles {
  private static let slotCount = 32
  private static let slotSize = 4096  // bytes; PATH_MAX
  /// C strings, allocated with the first file; a slot whose first byte is 0 is free.
  nonisolated(unsafe) private static var slots: UnsafeMutablePointer<CChar>?
  private static let lock = Mutex(())
  /// The signals that end a process by default and that users, shells and limits send.
  private static let signals = [SIGHUP, SIGINT, SIGQUIT, SIGPIPE, SIGTERM, SIGXCPU, SIGXFSZ]

  /// Has a file or an empty folder removed if a signal ends the process; call it before making that.
  package static func add(_ path: String) {
    let name = Array(path.utf8CString)
    guard name.count > 1, name.count <= slotSize else { return }
    lock.withLock { _ in
      if slots == nil {
        slots = calloc(slotCount, slotSize)?.bindMemory(
          to: CChar.self, capacity: slotCount * slotSize)
        handleSignals()
      }
      guard let slot = firstSlot(where: { $0.pointee == 0 }) else { return }
      // The first byte comes last, so that a handler never sees half a path.
      for index in name.indices.reversed() { slot[index] = name[index] }
    }
  }

  /// Forgets a file that was removed, or that is to stay.
  package static func forget(_ path: String) {
    lock.withLock { _ in firstSlot { strcmp($0, path) == 0 }?.pointee = 0 }
  }

  /// Removes the files and lets a signal end the process; for signal handlers.
  static func endProcess(by number: Int32) {
    var index = 0
    while let slots, index < slotCount {
      let path = slots + index * slotSize
      if path.pointee != 0, unlink(path) != 0 { rmdir(path) }
      index += 1
    }
    signal(number, SIG_DFL)
    // It is delivered when the handler returns.
    raise(number)
  }

  private static func firstSlot(
    where matches: (UnsafeMutablePointer<CChar>) -> Bool
  ) -> UnsafeMutablePointer<CChar>? {
    guard let slots else { return nil }
    return (0..<slotCount).map { slots + $0 * slotSize }.first(where: matches)
  }

  /// Leaves alone what is ignored, as under `nohup`, and what a command handles itself.
  private static func handleSignals() {
    for number in signals {
      let previous = signal(number) { TemporaryFiles.endProcess(by: $0) }
      // SIG_DFL is the null pointer.
      if previous != nil { signal(number, previous) }
    }
  }
}
