import Platform

/// Runs a user's program for each notification, which is passed on standard input.
///
/// No shell is used. At most four run at once, each for ten seconds, and sixty start in a minute. A
/// few more are queued; the rest are counted and dropped.
final class NotificationRunner {
  private let command: NotifyCommand
  private let runs = (0..<4).map { _ in BackgroundReading<String?>() }
  private var waiting: [String] = []
  private var starts: [ContinuousClock.Instant] = []
  /// The number of dropped notifications.
  private(set) var dropped = 0
  /// The last error of starting or running the program.
  private(set) var problem: String?

  private static let maxWaiting = 100
  private static let maxInMinute = 60
  private static let runSeconds = 10
  private static let maxTextLength = 32 << 10

  /// Takes a program with its arguments, which blanks divide; quotes have no meaning.
  init(_ command: String, environment: [String: String]) {
    let words = command.split(separator: " ").map(String.init)
    self.command = NotifyCommand(command, words: words, environment: environment)
  }

  /// Sends or queues a notification.
  func notify(_ text: String) {
    guard waiting.count < Self.maxWaiting, text.utf8.count <= Self.maxTextLength else {
      dropped += 1
      return
    }
    waiting.append(text)
    poll()
  }

  /// Takes the results of the programs that have ended, and starts queued ones.
  func poll(_ now: ContinuousClock.Instant = .now) {
    starts.removeAll { now - $0 > .seconds(60) }
    for run in runs where !run.isBusy {
      if case let failure?? = run.take() { problem = failure }
      guard !waiting.isEmpty, starts.count < Self.maxInMinute else { continue }
      let text = waiting.removeFirst()
      starts.append(now)
      run.begin { [command] in command.send(text, seconds: Self.runSeconds) }
    }
  }

  /// Waits for the programs; queued ones are started for the time of one run.
  func finish() {
    let end = ContinuousClock.now + .seconds(Self.runSeconds)
    while !waiting.isEmpty, starts.count < Self.maxInMinute, .now < end {
      poll()
      Poller.sleep(seconds: 0.02)
    }
    dropped += exchange(&waiting, with: []).count
    while runs.contains(where: \.isBusy) { Poller.sleep(seconds: 0.02) }
    poll()
  }
}
