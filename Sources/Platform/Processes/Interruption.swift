#if canImport(Darwin)
import Darwin
#else
import Glibc
#endif

/// Records the first ctrl-C for the program to act on; the second one ends the program.
package enum Interruption {
  nonisolated(unsafe) private static var wasReportRequested: sig_atomic_t = 0
  nonisolated(unsafe) private static var wasAsked: sig_atomic_t = 0

  /// From here on ctrl-C does not end the program at once.
  package static func hold() {
    signal(SIGINT) { _ in
      Interruption.wasAsked = 1
      signal(SIGINT) { TemporaryFiles.endProcess(by: $0) }
    }
  }

  /// From here on neither ctrl-C nor a request to end does so at once, and SIGUSR1 asks for a
  /// report.
  package static func holdAll() {
    hold()
    signal(SIGTERM) { _ in
      Interruption.wasAsked = 1
      signal(SIGTERM) { TemporaryFiles.endProcess(by: $0) }
    }
    signal(SIGUSR1) { _ in Interruption.wasReportRequested = 1 }
  }

  /// As `holdAll`, and a closed terminal or pipe, or any other request to end, waits too.
  ///
  /// A signal that is ignored, as SIGHUP under `nohup`, stays so.
  package static func holdEverySignal() {
    holdAll()
    for number in [SIGHUP, SIGQUIT, SIGPIPE, SIGALRM, SIGUSR2, SIGXCPU] {
      let previous = signal(number) { _ in Interruption.wasAsked = 1 }
      if unsafeBitCast(previous, to: Int.self) == unsafeBitCast(SIG_IGN, to: Int.self) {
        signal(number, SIG_IGN)
      }
    }
  }

  /// Whether SIGUSR1 came since the last time that was asked.
  package static func takeReportRequest() -> Bool {
    defer { wasReportRequested = 0 }
    return wasReportRequested != 0
  }

  /// Whether ctrl-C was pressed since `hold()`.
  package static var isAsked: Bool { wasAsked != 0 }
}
