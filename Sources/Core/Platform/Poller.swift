import CLibrary

/// Waits for descriptors or for time to pass; a signal ends a wait early.
package enum Poller {
  /// The descriptors that `select` can take are below this (`FD_SETSIZE`).
  private static let selectLimit: Int32 = 1024

  /// Waits until some of the descriptors are ready, at their end or broken, and returns those.
  @discardableResult
  package static func wait(
    reading: [FileDescriptor] = [], writing: [FileDescriptor] = [], timeout: Duration
  ) -> [FileDescriptor] {
    let milliseconds = Int32(max(0, min(timeout / .milliseconds(1), 3_600_000)).rounded(.up))
    #if canImport(Darwin)
    // `poll` does not support devices there: it reports /dev/tty as invalid.
    if let ready = waitWithSelect(reading, writing, milliseconds: milliseconds) { return ready }
    #endif
    var requests =
      reading.map { pollfd(fd: $0.number, events: Int16(POLLIN), revents: 0) }
      + writing.map { pollfd(fd: $0.number, events: Int16(POLLOUT), revents: 0) }
    guard poll(&requests, nfds_t(requests.count), milliseconds) > 0 else { return [] }
    return zip(reading + writing, requests).filter { $0.1.revents != 0 }.map(\.0)
  }

  /// Waits for at most an hour.
  package static func sleep(seconds: Double) { wait(timeout: .seconds(min(seconds, 3600))) }

  /// As `wait`; nil where `select` cannot take the descriptors.
  static func waitWithSelect(
    _ reading: [FileDescriptor], _ writing: [FileDescriptor], milliseconds: Int32
  ) -> [FileDescriptor]? {
    let count = ((reading + writing).map(\.number).max() ?? -1) + 1
    guard count <= selectLimit else { return nil }
    var (readable, writable) = (bits(of: reading), bits(of: writing))
    var time = timeval(tv_sec: Int(milliseconds / 1000), tv_usec: .init(milliseconds % 1000 * 1000))
    guard select(count, &readable, &writable, nil, &time) >= 0 else {
      return errno == EINTR ? [] : nil
    }
    return reading.filter { contains(readable, $0) } + writing.filter { contains(writable, $0) }
  }

  // Swift does not import `FD_SET` and `FD_ISSET`. On little-endian machines a set is a bit map.
  private static func bits(of descriptors: [FileDescriptor]) -> fd_set {
    var set = fd_set()
    withUnsafeMutableBytes(of: &set) { bytes in
      for file in descriptors { bytes[Int(file.number / 8)] |= 1 << UInt8(file.number % 8) }
    }
    return set
  }

  private static func contains(_ set: fd_set, _ file: FileDescriptor) -> Bool {
    withUnsafeBytes(of: set) { $0[Int(file.number / 8)] } & (1 << UInt8(file.number % 8)) != 0
  }
}
