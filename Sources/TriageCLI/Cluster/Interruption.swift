import Live

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

/// Turns the first ctrl-C into a question that can be asked; the second one ends the program.
enum Interruption {
  nonisolated(unsafe) private static var wasReportRequested: sig_atomic_t = 0

  nonisolated(unsafe) private static var wasAsked: sig_atomic_t = 0

  /// From here on ctrl-C does not end the program at once.
  static func hold() {
    signal(SIGINT) { _ in
      Interruption.wasAsked = 1
      signal(SIGINT) { TemporaryFiles.endProcess(by: $0) }
    }
  }

  /// From here on neither ctrl-C nor a request to end does so at once, and SIGUSR1 asks for a
  /// report.
  static func holdAll() {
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
  static func holdEverySignal() {
    holdAll()
    for number in [SIGHUP, SIGQUIT, SIGPIPE, SIGALRM, SIGUSR2, SIGXCPU] {
      let previous = signal(number) { _ in Interruption.wasAsked = 1 }
      if unsafeBitCast(previous, to: Int.self) == unsafeBitCast(SIG_IGN, to: Int.self) {
        signal(number, SIG_IGN)
      }
    }
  }

  /// Whether SIGUSR1 came since the last time that was asked.
  static func takeReportRequest() -> Bool {
    defer { wasReportRequested = 0 }
    return wasReportRequested != 0
  }

  /// Waits so many seconds, or until a signal comes.
  static func rest(_ seconds: Double) {
    _ = poll(nil, 0, Int32(max(0, min(seconds, 3600)) * 1000))
  }

  /// Whether ctrl-C was pressed since `hold()`.
  static var isAsked: Bool { wasAsked != 0 }
}
