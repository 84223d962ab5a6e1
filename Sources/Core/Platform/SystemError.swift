import CLibrary

/// A failed system call.
package struct SystemError: Error, Equatable {
  /// The value of `errno`.
  let code: Int32

  /// The error of the last call on this thread.
  static var last: SystemError { SystemError(code: errno) }

  /// The system's message, such as "Permission denied".
  package var reason: String { String(cString: strerror(code)) }
  /// Whether the file or program does not exist.
  package var isMissing: Bool { code == ENOENT }
  /// Whether the file to be created exists already.
  package var isExisting: Bool { code == EEXIST }
}

/// Makes a system call, again if a signal interrupts it, and throws if its result is negative.
@discardableResult
func systemCall<Value: SignedInteger>(_ call: () -> Value) throws(SystemError) -> Value {
  while true {
    let result = call()
    if result >= 0 { return result }
    let error = SystemError.last
    if error.code != EINTR { throw error }
  }
}

/// As `systemCall`, but nil where a non-blocking descriptor is not ready.
func nonBlockingCall(_ call: () -> Int) throws(SystemError) -> Int? {
  do {
    return try systemCall(call)
  } catch {
    guard error.code == EAGAIN else { throw error }
    return nil
  }
}

extension String {
  /// The text of a C string in a buffer, which need not have a terminator.
  init(terminated bytes: some Collection<UInt8>) {
    self.init(decoding: bytes.prefix { $0 != 0 }, as: UTF8.self)
  }
}
