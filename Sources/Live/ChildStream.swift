import EvidenceFiles

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

/// A program that goes on beside this one, and what it prints.
///
/// Reading never blocks; the child is reaped, and killed when it is let go of while it still runs.
final class ChildStream {
  private let child: ChildProcess
  /// The exit status; nil while it runs.
  private(set) var status: Int32?
  /// The end of what it has written to standard error, unless that is joined to its output.
  private(set) var errors: [UInt8] = []
  /// The reading end of its standard error; -1 if that is joined.
  private let errorPipe: Int32

  private static let maxErrorBytes = 4096

  /// Starts a program that is looked up in PATH; nil where it cannot be started.
  ///
  /// - Parameters:
  ///   - words: Its name and its arguments.
  ///   - input: Becomes its standard input; nothing is there to read if nil.
  ///   - environment: `NAME=value`; nothing else is inherited.
  ///   - joinsErrors: Whether standard error is read as a part of the output.
  init?(_ words: [String], input: Int32? = nil, environment: [String], joinsErrors: Bool = true) {
    var ends: [Int32] = [-1, -1]
    guard let program = words.first, joinsErrors || pipe(&ends) == 0 else { return nil }
    for end in ends where end >= 0 { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
    let child = try? ChildProcess(
      program: program, arguments: Array(words.dropFirst()), input: input, environment: environment,
      joinsErrors: joinsErrors, errors: ends[1])
    if !joinsErrors { close(ends[1]) }
    guard let child else {
      if !joinsErrors { close(ends[0]) }
      return nil
    }
    self.child = child
    errorPipe = ends[0]
    for end in [child.output, ends[0]] where end >= 0 {
      _ = fcntl(end, F_SETFL, fcntl(end, F_GETFL) | O_NONBLOCK)
    }
  }

  deinit {
    if errorPipe >= 0 { close(errorPipe) }
  }

  /// The reading end; readable when there is something, or the end.
  var descriptor: Int32 { child.output }

  /// What came of one look at the output.
  enum Reading: Equatable {
    case bytes(Int)
    case nothing
    case end
  }

  /// Takes what there is, at most as much as the buffer holds.
  func read(into buffer: UnsafeMutableRawBufferPointer) -> Reading {
    readErrors()
    return Self.read(descriptor, into: buffer)
  }

  /// Empties the pipe of standard error, so that the program does not block on it.
  private func readErrors() {
    guard errorPipe >= 0 else { return }
    withUnsafeTemporaryAllocation(byteCount: 1 << 16, alignment: 1) { buffer in
      guard case .bytes(let count) = Self.read(errorPipe, into: buffer) else { return }
      errors = Array((errors + Array(buffer[..<count])).suffix(Self.maxErrorBytes))
    }
  }

  private static func read(
    _ descriptor: Int32, into buffer: UnsafeMutableRawBufferPointer
  ) -> Reading {
    #if canImport(Glibc)
    let count = Glibc.read(descriptor, buffer.baseAddress, buffer.count)
    #elseif canImport(Musl)
    let count = Musl.read(descriptor, buffer.baseAddress, buffer.count)
    #else
    let count = Darwin.read(descriptor, buffer.baseAddress, buffer.count)
    #endif
    if count > 0 { return .bytes(count) }
    if count < 0, errno == EAGAIN || errno == EINTR { return .nothing }
    return .end
  }

  /// Kills it if it still runs.
  func end() { child.end() }

  /// Waits for a program whose output has ended.
  func wait() {
    status = child.waitBriefly()
    readErrors()
  }
}
