import Findings

/// Which failures of a stack only follow from another service's, and which were answered since.
///
/// Everything is looked up by words: to compare each of ten thousand services with each takes minutes.
struct FailureRelations {
  private let failures: [ServiceFailure]
  /// The last line of each service that shows it to serve.
  private let ready: [String: SpokenLine]
  /// The two services that got ready last; one of them may be the one that complains.
  private let lastReady: [String]
  /// The services that go by a name, in lower case.
  private var services: [String: Set<String>] = [:]
  /// Faults that may have brought others about, by their place in `failures`.
  private var roots: [Int] = []
  /// The first of them by the names of its service.
  private var rootOfName: [String: Int] = [:]
  private let quoted: QuotedFailures

  init(_ failures: [ServiceFailure], _ speeches: [ServiceSpeech], ready: [String: SpokenLine]) {
    self.failures = failures
    self.ready = ready
    lastReady = ready.map { ($1.lastTime?.nanoseconds ?? 0, $1.lastLine, $0) }.sorted(by: >)
      .prefix(2).map(\.2)
    quoted = QuotedFailures(failures)
    var names: [String: [String]] = [:]
    for speech in speeches {
      let own = (speech.names + [speech.service]).map { $0.lowercased() }
      names[speech.service, default: []] += own
      for name in own { services[name, default: []].insert(speech.service) }
    }
    for (place, failure) in failures.enumerated() where failure.holds && !failure.line.isOfOthers {
      roots.append(place)
      for name in names[failure.service] ?? [] where rootOfName[name] == nil {
        rootOfName[name] = place
      }
    }
  }

  /// The failures with what each follows from.
  var related: [ServiceFailure] { failures.map(related) }

  private func related(_ failure: ServiceFailure) -> ServiceFailure {
    var failure = failure
    // A client that repeats what a server said is the one who complains.
    if let source = quoted.source(of: failure) {
      failure.follows = source
      return failure
    }
    guard failure.line.isOfOthers else { return failure }
    let words = failure.words
    if !failure.hasEnded, let answer = answer(to: failure, words) {
      failure.isPassing = true
      // A server that got no request since its peer is back has nothing more to say.
      if failure.isInDoubt, ready[failure.service] != nil { failure.isSettled = true }
      // It went on without a complaint once its peer was there; a wrong name is not cured by that.
      if failure.line.failureClass != .nameNotResolved, let peace = failure.inPeaceUntil,
        let served = answer.lastTime, peace > served
      {
        failure.isSettled = true
      }
    }
    let others = roots.lazy.map { failures[$0] }.filter { $0.service != failure.service }
    let called = words.compactMap { rootOfName[$0] }.min().map { failures[$0] }
    failure.follows = (called ?? others.first { $0.hasEnded } ?? others.first)?.service
    return failure
  }

  /// The line by which the service that did not answer served later on: the one that is named, or any
  /// where no address is.
  private func answer(to failure: ServiceFailure, _ words: Set<String>) -> SpokenLine? {
    var called = words.flatMap { services[$0] ?? [] }
    // No other service's start makes a wrong name right.
    if failure.line.failureClass != .nameNotResolved,
      !failure.line.objects.contains(where: { $0.contains(":") })
    {
      called += lastReady
    }
    return called.filter { $0 != failure.service }.compactMap { ready[$0] }
      .filter { $0.isBehind(failure.line) }
      .max { $0.lastTime?.nanoseconds ?? 0 < $1.lastTime?.nanoseconds ?? 0 }
  }
}

/// Finds the failure whose line another one's repeats.
private struct QuotedFailures {
  /// The services that say a text, in the order of the failures.
  private var services: [String: [(place: Int, service: String)]] = [:]
  /// The texts by eight bytes in their middle, since many begin alike.
  private var texts: [UInt64: [String]] = [:]

  /// Shorter texts may be the same by chance.
  private static let shortest = 21

  init(_ failures: [ServiceFailure]) {
    for (place, failure) in failures.enumerated() where !failure.isSettled {
      let said = failure.line.said
      guard said.count >= Self.shortest else { continue }
      if services[said] == nil {
        let middle = said.utf8.dropFirst(said.utf8.count / 2 - 4).prefix(8)
        texts[middle.reduce(0) { $0 << 8 | UInt64($1) }, default: []].append(said)
      }
      services[said, default: []].append((place, failure.service))
    }
  }

  /// The service that said first what a failure's line repeats, with more around it.
  func source(of failure: ServiceFailure) -> String? {
    let line = failure.line.said
    var window: UInt64 = 0
    var candidates: Set<String> = []
    for byte in line.utf8 {
      window = window << 8 | UInt64(byte)
      if let alike = texts[window] { candidates.formUnion(alike) }
    }
    return candidates.filter { $0 != line && line.contains($0) }
      .flatMap { services[$0] ?? [] }.filter { $0.service != failure.service }
      .min { $0.place < $1.place }?.service
  }
}

extension SpokenLine {
  /// Whether it came after another container's line, by the clock or in the same file.
  fileprivate func isBehind(_ other: JudgedLine) -> Bool {
    if let lastTime, let time = other.lastTime { return lastTime > time }
    return source == other.evidence.source && lastLine > other.lastLine
  }
}

extension ServiceFailure {
  /// The words of its line, with names and addresses in one piece.
  fileprivate var words: Set<String> {
    Set(
      line.evidence.text.lowercased()
        .split { !$0.isLetter && !$0.isNumber && !"_-.".contains($0) }.map(String.init))
  }
}
