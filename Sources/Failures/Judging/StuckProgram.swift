import Findings

/// A program that does not work although the engine sees no trouble: a supervisor, a shell loop or its
/// own retries keep the container up, or it ended with 0.
struct StuckProgram {
  let speech: ServiceSpeech
  /// The last line that shows it to serve.
  let ready: SpokenLine?

  private static let fewestRepeats = 3
  /// So many records are the last words.
  private static let last = 6
  /// Records from one failure to the next: of a start that is tried again, and of a server that does
  /// little else than fail.
  private static let longestTry = 50
  private static let longestRequest = 3
  /// After so many records a program has worked, also if its ready line is not known.
  private static let longestStart = 100
  /// How the messages of tools begin that start scripts run before the program.
  private static let chores = [
    "rm", "rmdir", "mkdir", "ln", "mv", "cp", "touch", "chown", "chmod", "chgrp", "cat", "ls",
    "grep", "find", "sed", "useradd", "usermod", "groupadd", "adduser", "addgroup", "sysctl",
  ].map { $0 + ": " }
  /// Faults that do not end with the request that met them.
  private static let lasting: Set<FailureClass?> = [
    .pathNotPermitted, .diskFull, .outOfMemory, .dataDamaged, .dataVersion, .moduleMissing,
  ]

  /// Whether a line shows it.
  func shows(_ line: JudgedLine) -> Bool {
    guard isCurrent(line) else { return false }
    if line.isGivenUp { return true }
    // An exception is the program's own, whatever its class.
    guard line.isException || !line.isOfClient && !line.spoken.isHarmless else { return false }
    return isOfStart(line) ? stopsStart(line) : stopsWork(line)
  }

  /// Whether a line among its last words leaves open whether it works.
  func mayShow(_ line: JudgedLine) -> Bool {
    guard isCurrent(line), recordsSince(line) < Self.last else { return false }
    if keepsFailing(line) { return true }
    guard !line.spoken.isHarmless else { return false }
    guard isOfStart(line) else { return isGrave(line) }
    let hasNoLevel = line.loudness == .unknown && line.level == 0
    // Servers refuse a client again and again, and some call that fatal.
    let isRefusal = line.isOfClient && (line.count > 1 || line.isFatal)
    guard line.isLoud || hasNoLevel && line.score >= LineChoice.least, !isRefusal else {
      return false
    }
    return recordsSince(line) == 0 || line.failureClass != nil && !line.isOfOthers
  }

  /// Whether a failure comes back until the log ends, as a proxy's does without its upstream.
  private func keepsFailing(_ line: JudgedLine) -> Bool {
    // To a signature one refused connection is no trouble; it cannot tell that none succeeds.
    guard line.count > 1, !line.spoken.isHarmless || line.isAboutPeers else { return false }
    // A server that turns a client away works, unless its product file calls the line a fault.
    if line.isOfClient, line.ground != .refusal || line.isFatal || line.spoken.isSteady {
      return false
    }
    let fillsLog = line.count >= Self.last && line.last - line.first < line.count * Self.last
    guard line.isLoud else { return fillsLog && line.isKnown && line.isAboutPeers }
    return fillsLog || line.isKnown && (line.count >= Self.fewestRepeats || recordsSince(line) <= 1)
  }

  /// Whether one such line is enough to doubt a program that was ready.
  private func isGrave(_ line: JudgedLine) -> Bool {
    guard line.isLoud, line.isKnown, !line.isOfClient else { return false }
    let isOfSetup = line.ground == .refusal && line.first < Self.longestStart && !line.isAboutPeers
    return line.isFatal || isOfSetup || Self.lasting.contains(line.failureClass)
  }

  private func stopsStart(_ line: JudgedLine) -> Bool {
    if line.isFatal, recordsSince(line) < Self.last { return true }
    if line.failureClass == .notReadyYet, goesOn(line, every: Self.longestRequest) { return true }
    guard line.isLoud || line.isKnown && line.loudness == .unknown else { return false }
    // A peer that was not there may be there a moment later.
    let isLasting = line.isKnown && !line.isOfOthers
    return recordsSince(line) < (isLasting ? Self.last : 1) || goesOn(line, every: Self.longestTry)
  }

  private func stopsWork(_ line: JudgedLine) -> Bool {
    guard line.isFatal else {
      return line.isKnown && line.loudness != .quiet && goesOn(line, every: Self.longestRequest)
    }
    let endsEachRun = recordsSince(line) == 0 && line.count > 1 && ready?.count == line.count
    return endsEachRun || goesOn(line, every: Self.longestTry)
  }

  /// Whether it repeats until the log ends, at most so many records apart.
  private func goesOn(_ line: JudgedLine, every most: Int) -> Bool {
    guard line.count >= Self.fewestRepeats, line.loudness != .warning else { return false }
    let pause = (line.last - line.first) / (line.count - 1)
    return recordsSince(line) < pause && pause <= most
  }

  private func recordsSince(_ line: JudgedLine) -> Int { speech.tally.records - line.last }

  private func isOfStart(_ line: JudgedLine) -> Bool {
    ready == nil && line.first < Self.longestStart
  }

  private func isCurrent(_ line: JudgedLine) -> Bool {
    guard !line.isPlain, !line.isOutlived, line.last > ready?.last ?? 0 else { return false }
    // A start script that cannot go on without such a chore exits.
    if speech.state == .running, Self.chores.contains(where: line.said.hasPrefix) { return false }
    guard let started = speech.started, let time = line.lastTime else { return true }
    // The engine dates a start when the program may have spoken already.
    return time.seconds(since: started) > -1
  }
}

extension JudgedLine {
  fileprivate var isException: Bool { LineForm(said[...]).isReason }
  fileprivate var isKnown: Bool { ground >= .wording || isException }
}
