import Findings

/// What the log of one service shows: whether it serves, and what fails.
struct LogCourse {
  private let speech: ServiceSpeech
  private let judge: LineJudge
  /// The last line that shows it to serve.
  let ready: SpokenLine?
  /// The first line of each start, if it starts again and again.
  let loop: SpokenLine?
  private let hasEnded: Bool
  private let isStuck: Bool
  /// The best first.
  private let lines: [JudgedLine]

  /// Records that a program writes in peace before an earlier failure counts for less.
  private static let fewestInPeace = 10

  init(_ speech: ServiceSpeech, _ judge: LineJudge) {
    let tally = speech.tally
    let ready = judge.lastReady(of: tally)
    let loop = RestartLoop.line(of: speech)
    let hasExited = tally.ends.contains { !EndStatus.orderly.contains($0.status) }
    let hasEnded = speech.state == .troubled || speech.state == .unknown && hasExited || loop != nil
    // A note that a signature knows as no trouble is no reason where the program went on.
    let suspects = tally.suspects.filter { hasEnded || !speech.isResolved($0) }.filter { line in
      hasEnded || !line.isHarmless || line.loudness != .quiet
        || ready == nil && tally.records - line.last < LineChoice.manyRecords
    }
    lines = LineChoice(records: tally.records, ready: ready?.last ?? 0, hasEnded: hasEnded).ranked(
      suspects.flatMap(judge.lines) + judge.onLoopback(tally)
        + [EndStatus.line(of: tally)].compactMap { $0 })
    isStuck =
      speech.state != .healthy
      && lines.contains(where: StuckProgram(speech: speech, ready: ready).shows)
    (self.speech, self.judge) = (speech, judge)
    (self.ready, self.loop, self.hasEnded) = (ready, loop, hasEnded)
  }

  /// Whether it got ready, with nothing wrong since.
  var isServing: Bool { ready != nil && !hasEnded && best.map(isOver) ?? true }

  /// What it says went wrong, also if that is over.
  var failure: ServiceFailure? {
    let isRunning = speech.state == .running && !isBroken
    let doubt =
      isRunning ? lines.first(where: StuckProgram(speech: speech, ready: ready).mayShow) : nil
    guard let best = doubt ?? best else { return nil }
    var line = judge.classified(best)
    // Of a server that may be working, a guess from similar messages is mostly wrong.
    // So is a guess from what a program said before it got ready.
    let isOfStart = line.ground < .wording && line.last < ready?.last ?? 0 && !line.isLoud
    if doubt != nil && ready != nil && line.ground == .likeness || isOfStart {
      (line.failureClass, line.ground, line.example) = (nil, .none, nil)
    }
    let naming = line.objects.isEmpty ? LineChoice.naming(before: best, in: lines) : nil
    line.objects += naming?.objects ?? []
    let isInDoubt = doubt != nil
    return ServiceFailure(
      service: speech.service, line: line, others: LineChoice.near([best] + lines, first: naming),
      isSettled: isOver(best) || speech.state == .healthy || isRunning && !isInDoubt,
      isPassing: isPassing(best), hasEnded: hasEnded, isStuck: isStuck, isInDoubt: isInDoubt,
      isIncidental: isIncidental(best), isToldByEngine: speech.state == .troubled,
      inPeaceUntil: inPeaceUntil,
      data: judge.products.sorted().flatMap { judge.knowledge.products[$0].data })
  }

  private var records: Int { speech.tally.records }
  private var isBroken: Bool { hasEnded || isStuck }

  /// The score that a line needs; where nothing shows that it serves, any line is better than none.
  private var least: Double { ready == nil ? -10 : LineChoice.least }

  private var best: JudgedLine? {
    lines.first.flatMap { isBroken || $0.score >= least && !$0.isPlain ? $0 : nil }
  }

  /// What fails since it served holds, even where an earlier line says it better.
  private func isOver(_ best: JudgedLine) -> Bool {
    guard let ready, !isBroken, best.failureClass != .listensElsewhere,
      !RestartLoop.alternates(best, with: ready, records: records)
    else { return false }
    return !lines.contains { $0.last >= ready.last && $0.score >= least }
  }

  private func isPassing(_ line: JudgedLine) -> Bool {
    if line.isOutlived { return true }
    guard !hasEnded else { return false }
    let peace = line.isLoud || line.count > 1 ? Self.fewestInPeace : Self.fewestInPeace / 2
    let quarter = min(records, LineChoice.manyRecords) / 4
    if records - line.last >= max(peace, quarter) { return true }
    guard ready != nil, line.loudness < .fatal else { return false }
    // A program that serves and complains of others: the fault is theirs, if there is one.
    return line.isAboutPeers
      || line.loudness < .warning && !line.isFatal
  }

  /// Every program that works for some time writes a line with an alarming word.
  private func isIncidental(_ line: JudgedLine) -> Bool {
    guard !isBroken, ready != nil || records >= LineChoice.manyRecords else { return false }
    let isUnknown = line.ground < .wording
    if line.failureClass == .listensElsewhere { return false }
    // Even a note counts where the program says it again and again until its log ends.
    if line.count > 2, records - line.last < LineChoice.last, line.isAboutPeers { return false }
    return line.spoken.isHarmless && !line.isLoud
      || isUnknown && (line.loudness == .quiet || line.isOutlived)
  }

  /// The time of its last record, if its last words speak of no failure.
  private var inPeaceUntil: Timestamp? {
    guard !isBroken, lines.allSatisfy({ $0.isPlain || records - $0.last >= LineChoice.last })
    else { return nil }
    return speech.tally.suspects.compactMap(\.lastTime).max()
  }
}
