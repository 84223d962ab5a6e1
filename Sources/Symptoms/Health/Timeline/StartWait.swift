import Findings

/// The wait with which the log of a service ends before the service has started.
struct StartWait {
  enum Progress {
    /// The wait may still end by itself.
    case pending
    /// What it needs is ready, and the log does not show that it went on.
    case doubtful
    /// The service has waited for too long, and still does.
    case overdue
  }

  /// The message that says what it waits for.
  let text: String
  let first: Moment
  let progress: Progress

  /// Nil if the service has started, does not run, or only waits for work.
  init?(of service: ServiceTimeline, in stack: StackActivity) {
    guard service.isLogOnly || service.isRunning, !stack.crashed.contains(service.name),
      !service.isProbed, service.isListening != true, !service.log.endsWithStop,
      !service.hasSignOfLifeInPresentRun, let (line, repeats) = service.lastWait,
      let lines = line.bursts.kept.last
    else { return nil }
    let isSilentServer = service.isMeantToListen && service.isListening == false
    guard isSilentServer || Self.namesServer(line.text, of: service) else { return nil }
    // A worker may log one wait, and then work without a word.
    guard service.isMeantToListen || service.isLogOnly || repeats >= HealthPolicy.minRepeats else {
      return nil
    }
    let began = [line.first.place.time, service.container?.started].compactMap(\.self).max()
    let isServedSince = stack.served[service.name, default: []].contains { success in
      success > lines.last.time ?? success
    }
    guard isSilentServer || !isServedSince else { return nil }

    let now = service.isRunning ? stack.now : service.log.end.time
    let silence = service.log.end.time.flatMap { end in now?.seconds(since: end) } ?? 0
    let waited = began.flatMap { start in now?.seconds(since: start) }
    let meanGap = ((waited ?? 0) - silence) / Double(repeats)
    let stillRepeats =
      repeats >= HealthPolicy.minRepeats
      && silence <= max(HealthPolicy.minQuiet, HealthPolicy.quietGaps * meanGap)
    let readyTimes = service.dependencies.compactMap { server in stack.readyTimes[server] }
    let lastReady = readyTimes.count == service.dependencies.count ? readyTimes.max() : nil

    text = line.text
    first = Moment(record: line.first.place.record, time: began)
    if isSilentServer || stillRepeats {
      let sinceReady = lastReady.flatMap { ready in now?.seconds(since: ready) }
      let isOverdue = Self.isOverdue(waited: waited, sinceReady: sinceReady, repeats: repeats)
      progress = isOverdue ? .overdue : .pending
    } else if service.isLogOnly {
      progress = service.isMeantToListen && lastReady != nil ? .doubtful : .pending
    } else if service.isMeantToListen, waited ?? 0 < OutagePolicy.maxFirstStart {
      progress = .pending
    } else {
      return nil
    }
  }

  /// What it waits for: `for postgres`, or else the message in brackets.
  var object: String {
    let message = Evidence(source: "", text: text).text
    let words = message.split(whereSeparator: \.isWhitespace)
    let awaited = words.drop { word in word != "for" }
    var phrase = (awaited.count > 1 ? awaited : words[...]).prefix(Self.maxWords).joined(
      separator: " ")
    while phrase.last == "." || phrase.last == "…" || phrase.last == " " { phrase.removeLast() }
    return awaited.count > 1 ? phrase : "(\(phrase))"
  }

  private static let maxWords = 10

  private static func namesServer(_ text: String, of service: ServiceTimeline) -> Bool {
    guard !WorkSign.awaitedWork.isIn(text) else { return false }
    return WorkSign.awaitedServer.isIn(text)
      || service.dependencies.contains { name in text.contains(name) }
  }

  private static func isOverdue(waited: Double?, sinceReady: Double?, repeats: Int) -> Bool {
    guard let waited else { return repeats >= HealthPolicy.maxStartAttempts }
    guard let sinceReady else { return waited > HealthPolicy.maxStartWait }
    return min(waited, sinceReady) > HealthPolicy.startPeriod
  }
}

extension ServiceTimeline {
  fileprivate var isMeantToListen: Bool { isServer || declaresPorts }

  var hasSignOfLifeInPresentRun: Bool {
    log.signsOfLife.contains { sign in
      let secondsIntoRun = container?.started.flatMap { start in sign.time?.seconds(since: start) }
      return sign.record > log.earlierRunEnd ?? 0 && secondsIntoRun ?? 0 > -HealthPolicy.sameEvent
    }
  }

  /// The last line that announces a wait, if only the output of a loop follows, and the rounds of that loop.
  fileprivate var lastWait: (line: Activity.Kind, repeats: Int)? {
    let kinds = activity.kinds.filter { kind in kind.role != .debug }
    let latest = kinds.sorted { left, right in left.end > right.end }.prefix(
      HealthPolicy.lastRecords)
    guard latest.first?.end == log.end.record,
      let index = latest.firstIndex(where: { kind in WorkSign.startWait.isIn(kind.text) })
    else { return nil }
    let isOnlyLoop = latest[..<index].allSatisfy { kind in
      kind.bursts.count > 1 && (kind.role.isTrouble || WorkSign.failedAttempt.isIn(kind.text))
    }
    let repeats = latest[...index].map(\.bursts.count).max() ?? 1
    return isOnlyLoop ? (latest[index], max(1, repeats)) : nil
  }
}
