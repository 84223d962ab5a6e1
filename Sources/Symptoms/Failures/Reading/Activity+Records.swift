import Basics
package import Findings
package import Interpretation
import LogStream
import Rules

/// Counts the events of a log.
extension Activity {
  /// Takes the next event, and the ids of the signatures that match it.
  package mutating func take(_ event: LogEvent, signatures: @autoclosure () -> [String] = []) {
    if event.isAnsweredProbe || event.isDebugLine { return takeUnnumbered(event) }
    let place = addRecord(
      source: event.source, line: event.line, time: event.time, level: event.record.level?.rank)
    takeWork(of: event, at: place)
    if let key = event.errorKey, !lines.isSmall {
      addError(key, at: place) { event.errorGroup(key) }
    }
    if event.isDetail, lines.addDetails(record: place.record, text: { event.message.bounded(500) })
    {
      return
    }
    if event.hasFailureMark || !event.isAccessLine { addLine(event, at: place, signatures) }
    guard !event.hasFailureMark, !event.message.isEmpty else { return }
    lines.addToTail { sample in sample.overwrite(with: event, at: place) }
  }

  /// Counts a record that shows only that the program runs.
  private mutating func takeUnnumbered(_ event: LogEvent) {
    let place = addUnnumberedRecord(
      source: event.source, line: event.line, time: event.time, level: event.record.level?.rank)
    takeWork(of: event, at: place, isAnsweredProbe: !event.isDebugLine)
    guard event.isDebugLine else { return }
    lines.add(.other, .debug, hash: event.kind, at: place) { sample, _ in
      sample.overwrite(with: event, at: place)
    }
  }

  /// Counts an event in its interval, and its work under its route or job.
  private mutating func takeWork(
    of event: LogEvent, at place: Occurrence, isAnsweredProbe: Bool = false
  ) {
    takeOtherWork(of: event)
    guard !lines.isSmall, let work = event.work, case .served = work.category,
      let status = work.countedStatus
    else {
      if let time = place.time { intervals.add(at: time, trouble: event.severity) }
      return
    }
    let seconds = work.countedSeconds
    if let time = place.time {
      intervals.add(at: time, status: status, seconds: seconds, trouble: event.severity)
    }
    if work.status == nil { jobs = (jobs ?? 0) + 1 }
    addRequest(
      status: status, seconds: seconds, hash: work.routeKind,
      segments: work.path?.count(of: "/") ?? 0,
      at: place, isAnsweredProbe: isAnsweredProbe, spread: work.spread,
      exactPath: work.path?.withBytes { bytes in FNV.hash(bytes) },
      route: { work.map(\.string).name },
      sample: { event.evidence })
  }

  private mutating func takeOtherWork(of event: LogEvent) {
    if event.isUnreadRequest { otherWork.unread += 1 }
    guard let work = event.work, !work.isRepeat else { return }
    switch work.category {
    case .served: break
    case .query:
      otherWork.queries += 1
      otherWork.longestQuery = max(
        otherWork.longestQuery, min(work.seconds ?? 0, OtherWork.maxSeconds))
    case .outgoing:
      otherWork.outgoing += 1
      if work.outcome == .failed { otherWork.failedOutgoing += 1 }
    }
  }

  /// Counts an event under its kind.
  private mutating func addLine(
    _ event: LogEvent, at place: Occurrence, _ signatures: () -> [String]
  ) {
    let sort: LineKinds.Sort =
      switch event.mark {
      case .failure: event.isAccessLine ? .request : .failure
      case .ready: .ready
      case .activity: .start
      case nil: .other
      }
    let role: LineRole =
      switch event.role {
      case .error: .error
      case .warning: .warning
      case .suspicious: .suspicious
      case .ready, .start: .ready
      case .ordinary: .ordinary
      }
    let isCut = event.message.count > Excerpt.maxMessageLength
    let frame = isCut ? errors.all.last { $0.key.matches(event.errorKey) }?.error.frame : nil
    lines.add(sort, role, hash: event.kind, at: place) { sample, isFirst in
      guard sort.isFailure || role.isTrouble else {
        return sample.overwrite(with: event, at: place)
      }
      sample.overwrite(withFailure: event, at: place, chain: isFirst && isCut ? event.chain : [])
      (sample.signatures, sample.frame, sample.errorKey) = (signatures(), frame, event.errorKey)
      if isFirst { sample.namedLevel = LineLevel(event.namedLevel) }
    }
  }
}

extension Work {
  /// Only the paths of failures are ever compared, so the others need no hash.
  fileprivate var spread: RequestSpread {
    let host = client.map { address in
      address.count(of: ":") == 1 ? address.prefix(before: ":") : address
    }
    return RequestSpread(
      client: host?.withBytes { bytes in FNV.hash(bytes) }, path: outcome == .failed ? kind : nil)
  }
}

extension LineSample {
  fileprivate mutating func overwrite(with event: LogEvent, at place: Occurrence) {
    describe(event, at: place)
    excerpt.overwrite(line: event.firstLine, message: event.message)
  }

  fileprivate mutating func overwrite(
    withFailure event: LogEvent, at place: Occurrence, chain indexes: [Int]
  ) {
    describe(event, at: place)
    // Some write the reason into a field of its own.
    let hasReason =
      !event.reasons.isEmpty || recordLevel == .quiet && !event.message.isEmpty
      || event.isFailureInMessage
    let offsets = event.record.lineOffsets
    let distances = indexes.filter(offsets.indices.contains).map { index in offsets[index] }
    chain = distances.isEmpty ? nil : distances
    excerpt.overwrite(
      line: event.firstLine, message: hasReason ? event.message : event.text,
      reasons: event.reasons, lineOffsets: offsets, causes: indexes)
  }

  private mutating func describe(_ event: LogEvent, at place: Occurrence) {
    if source != event.source { source = event.source }
    (self.place, isHarmless) = (place, event.isHarmless)
    (level, recordLevel) = (event.level, event.recordLevel)
  }
}

/// The parts of an event in the types that an activity keeps.
extension LogEvent {
  var text: UnsafeRawBufferPointer { record.text.withBytes { $0 } }
  var firstLine: UnsafeRawBufferPointer { record.text.firstLine.withBytes { $0 } }
  var message: UnsafeRawBufferPointer { record.message.withBytes { $0 } }
  var line: Int { record.line }
  var time: Timestamp? { record.time.map(Timestamp.init(nanoseconds:)) }

  /// PostgreSQL and others write the details of an error as records of their own.
  var isDetail: Bool {
    record.message.hasPrefix("DETAIL:") && message.count > 7
      || record.message.hasPrefix("HINT:") && message.count > 5
  }

  /// The indexes of the lines that state its exceptions, the innermost first; reading them is slow.
  var chain: [Int] {
    let lines = record.message.string.utf8.split(separator: 0x0A, omittingEmptySubsequences: false)
    return ExceptionChain.indexes(in: lines.map(Substring.init))
  }

  /// The first line of the record, as a report quotes it.
  var evidence: Evidence {
    let text = firstLine.bounded(Excerpt.maxWrittenLength, joint: " … ")
    return Evidence(source: source, line: line, time: time, text: text)
  }
}
