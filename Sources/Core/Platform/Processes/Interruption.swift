import CLibrary

/// Records the first ctrl-C for the program to act on; the second one ends the program.
package enum Interruption {
  nonisolated(unsafe) private static var wasReportRequested: sig_atomic_t = 0
  nonisolated(unsafe) private static var wasInterrupted: sig_atomic_t = 0
  nonisolated(unsafe) private static var firstTime = 0.0

  /// A clock that a signal handler may read.
  private static var seconds: Double {
    var time = timespec()
    clock_gettime(CLOCK_MONOTONIC, &time)
    return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
  }

  /// Records ctrl-C from now on, instead of ending the program.
  package static func hold() { holdOnce(SIGINT) }

  private static func holdOnce(_ number: Int32) {
    signal(number) { number in
      Interruption.wasInterrupted = 1
      Interruption.firstTime = Interruption.seconds
      signal(number) {
        // `timeout` sends one request twice: to the program, and to its group.
        if Interruption.seconds - Interruption.firstTime > 0.1 { TemporaryFiles.endProcess(by: $0) }
      }
    }
  }

  /// Records ctrl-C and SIGTERM from now on, and SIGUSR1 as a request for a report.
  package static func holdAll() {
    holdOnce(SIGINT)
    holdOnce(SIGTERM)
    signal(SIGUSR1) { _ in Interruption.wasReportRequested = 1 }
  }

  /// As `holdAll`, and also records a closed terminal or pipe, and other requests to end.
  ///
  /// A signal that is ignored, as SIGHUP under `nohup`, stays so.
  package static func holdEverySignal() {
    holdAll()
    for number in [SIGHUP, SIGQUIT, SIGPIPE, SIGALRM, SIGUSR2, SIGXCPU] {
      let previous = signal(number) { _ in Interruption.wasInterrupted = 1 }
      if unsafeBitCast(previous, to: Int.self) == unsafeBitCast(SIG_IGN, to: Int.self) {
        signal(number, SIG_IGN)
      }
    }
  }

  /// Whether SIGUSR1 came since the last call.
  package static func takeReportRequest() -> Bool {
    defer { wasReportRequested = 0 }
    return wasReportRequested != 0
  }

  /// Whether one of the held signals has arrived.
  package static var isRequested: Bool { wasInterrupted != 0 }
}
