import Basics
import BuiltInPatterns
package import Findings
package import Health
package import Places
import Redaction
import Rules

/// The current errors of a service's log, and the finding made of the one that ranks first.
package struct ServiceFailure: Sendable {
  @Indirect private var analysis: LogAnalysis
  @Indirect private var line: ClassifiedLine
  package private(set) var status: SymptomStatus
  /// The best line of each current error.
  private let current: [ClassifiedLine]
  /// All lines that count, the best first.
  private let ranked: [ClassifiedLine]
  private var places: [Place] = []

  /// So many further errors are looked up.
  private static let maxSearched = 6
  /// Lines of one class that are this close belong to one error.
  private static let maxRelatedRecords = 4
  private static let maxOtherErrors = 3
  private static let maxFurtherLines = 2

  /// Chooses among the lines whose symptoms count; nil if there is none.
  ///
  /// `statuses` has the status of each symptom of the analysis, and `failsWork` says whether requests
  /// or jobs have failed with an error.
  package init?(
    _ analysis: LogAnalysis, statuses: [SymptomStatus],
    failsWork: (ErrorGroup) -> Bool = { _ in false }
  ) {
    let entries = Array(zip(analysis.entries, statuses))
    func lines(_ isWanted: (SymptomStatus) -> Bool) -> [(
      line: ClassifiedLine, status: SymptomStatus
    )] {
      entries.filter { isWanted($1) }.flatMap { entry, status in entry.lines.map { ($0, status) } }
        .sorted { ($1.0.score, $0.0.first, $0.0.offset) < ($0.0.score, $1.0.first, $1.0.offset) }
    }
    let isWorthShowing = { (line: ClassifiedLine) in
      analysis.hasEnded
        || !line.isPlain && (analysis.log.ready == nil || line.score >= LineRanking.minScore)
    }
    let all = lines(\.isEvidence)
    // A service that is known to run has written many lines that do not matter.
    let current = analysis.service.isRunning == true ? lines { $0 == .current }.first : nil
    let unresolved = lines { $0 == .current || $0 == .unconfirmed }.first
    guard var best = current ?? all.first(where: { isWorthShowing($0.line) }) ?? unresolved else {
      return nil
    }
    // The error of the failing work goes before any line of a start that went on.
    let endOfStart = (analysis.log.ready ?? analysis.log.successes.first)?.record ?? 0
    if !analysis.hasEnded, best.status != .current, best.line.last < endOfStart {
      let ofWork = all.first { line, status in
        let isGraver = status == .current || (status == .unconfirmed && best.status == .minor)
        return isGraver && line.last > endOfStart && line.candidate.level >= .error
      }
      best = ofWork ?? best
    }
    // Failing requests say more than a line that only has a suspicious word.
    let failsRequests = entries.contains { entry, status in
      entry.lines.isEmpty && status == .current
    }
    let isOnlyWorded =
      best.line.knownClass == nil && best.line.statedLevel < .warning && !best.line.statesError
    if failsRequests, best.status == .minor, isOnlyWorded { return nil }
    // A supervisor reports the end of its workers after the exception that ended them.
    if best.line.onlyReportsEnd {
      let exception = all.first { line, _ in
        line.isException && (1...HealthPolicy.shutdownLines).contains(best.line.last - line.last)
      }
      best.line = exception?.line ?? best.line
    }
    let errors = entries.filter { entry, status in
      status == .current && entry.symptom.group?.key.isWarning == false && !entry.lines.isEmpty
    }.map(\.0)
    if let main = Self.mainError(among: errors, inPlaceOf: best.line, failsWork) {
      best = (main, .current)
    }
    var line = analysis.classifier.classified(best.line)
    let ranked = all.map(\.line)
    let earlier =
      line.objects.isEmpty ? LineRanking.lineWithObjects(before: best.line, in: ranked) : nil
    line.objects += earlier?.objects ?? []
    if line.quality >= .knownMessage {
      line.objects = NamedObjects.fitting(line.objects, line.failureClass, in: line.messageText)
    }
    // A bare number is a pid or a count, unless the fault is about a port.
    if line.failureClass != .portTaken, line.failureClass?.isAboutPeer != true {
      line.objects.removeAll { $0.allSatisfy(\.isNumber) }
    }
    (self.analysis, self.line, status) = (analysis, line, best.status)
    self.ranked = ranked
    self.current = errors.map { entry in entry.lines[0] }
  }

  /// The error of the failing work, or an exception, if the line with the best words says less.
  private static func mainError(
    among errors: [LogAnalysis.Entry], inPlaceOf best: ClassifiedLine,
    _ failsWork: (ErrorGroup) -> Bool
  ) -> ClassifiedLine? {
    let own = errors.first { entry in entry.lines[0].first == best.first }?.symptom.group
    // A known message is a warning only if its program calls it one.
    let isWarning =
      best.candidate.errorKey?.isWarning == true && best.knownClass != .wrongCredentials
      && (best.knownClass == nil || best.statedLevel == .warning)
    guard best.knownClass ?? .programBug == .programBug || isWarning && best.quality < .knownError
    else { return nil }
    let isOfOtherWork = own.map(failsWork) != true && (best.knownClass == nil || isWarning)
    // An error of the same request may say more, but not one from long before it.
    let ofWork = errors.first { entry in
      entry.symptom.group.map { group in
        isOfOtherWork && failsWork(group) && (isWarning || best.last < group.first.record)
      } ?? false
    }
    let exception = errors.first { entry in
      guard own?.error.type == nil, let error = entry.symptom.group?.error, error.type != nil else {
        return false
      }
      // A known line is an error of its own, unless it passes this one on.
      let isNear = entry.lines[0].score > best.score - LineRanking.minScore
      return isWarning
        || (best.knownClass == nil ? isNear : best.messageText.contains(error.message))
    }
    return (ofWork ?? exception)?.lines[0]
  }

  /// Looks the line up in the user's files.
  ///
  /// An error that points at a wrong line there says more than one of unknown wording that does
  /// not, and shows its class without a rule.
  package mutating func locate(with search: PlaceSearch, isFailing: Bool) {
    guard line.quality >= .knownMessage || !analysis.isRequest(line.messageText) else { return }
    places = search.places(of: analysis.complaint(line, among: ranked))
    let isSettled = namesOwnFault && line.failureClass != .settingInvalid
    let rivals =
      isSettled
      ? []
      : ranked.filter {
        ($0.statesError || analysis.hasEnded && $0.statedLevel < .warning) && !$0.isFrame
          && !$0.isPlain
      }.prefix(Self.maxSearched)
    for rival in rivals where rival.evidence != line.evidence {
      let known = places.first.flatMap { $0.isWrong ? $0 : nil }
      guard known == nil || rival.last < line.last else { continue }
      let found = search.places(of: analysis.complaint(rival, among: ranked))
      guard let place = found.first, place.isWrong, known.map(place.mayLead) ?? true else {
        continue
      }
      (line, places) = (analysis.classifier.classified(rival), found)
    }
    if places.isEmpty, let meaning = line.knownError?.meaning {
      // A rule may name the setting that the program only describes.
      let names = meaning.split { " =,;".contains($0) }.filter { $0.contains("_") }
      places = search.places(of: Complaint(names.map { "'\($0)'" }.joined(separator: " "))).filter {
        !$0.isWrong
      }
      for index in places.indices { places[index].note = "the error is about this setting" }
    }
    guard let place = places.first, place.isWrong else { return }
    if Self.isName(place.marked), line.messageText.contains(place.marked) {
      let word = line.objects.first { $0.hasSuffix(place.marked) } ?? place.marked
      line.objects = [word] + line.objects.filter { $0 != word }
    }
    // A file whose line the program rejects is not missing, although it "cannot be read".
    if line.failureClass == .fileMissing,
      line.objects.first?.lastPathPart == place.file.lastPathPart
    {
      line.failureClass = .settingInvalid
    }
    // A stack trace has its own place and cause.
    let hasTrace = analysis.traces.contains { $0.error.location == line.evidence.location }
    guard isFailing, !hasTrace || place.replacement != nil else { return }
    if line.quality < .knownMessage {
      let lacksSetting = line.weights.first?.failureClass == .settingMissing
      line.failureClass = lacksSetting ? .settingMissing : .settingInvalid
      line.quality = .knownMessage
    }
    (line.isClear, line.recordLevel, status) = (true, max(line.recordLevel, .unknown), .current)
  }

  /// Whether the line is a known message that is not merely about an unreachable peer.
  package var namesOwnFault: Bool {
    line.quality >= .knownMessage && line.failureClass?.isAboutPeer == false
  }

  package var decisive: DecisiveLine {
    var decisive = error(at: line)
    decisive.places = places
    return decisive
  }

  /// When the first-ranked error came last.
  package var lastTime: Timestamp? { line.lastTime }

  /// The other errors that go on; of a program that has ended, those near the reason of its end.
  package var otherErrors: [DecisiveLine] {
    current.filter { other in
      other.first != line.first && other.candidate.errorKey != line.candidate.errorKey
        && !other.isPlain && !other.isFrame && !other.onlyReportsEnd
        && (!analysis.hasEnded || other.last >= line.last - HealthPolicy.shutdownLines)
    }.prefix(Self.maxOtherErrors).map { other in error(at: analysis.classifier.classified(other)) }
  }

  private func error(at line: ClassifiedLine) -> DecisiveLine {
    var error = DecisiveLine(
      service: analysis.service.name, evidence: line.evidence, failureClass: line.failureClass,
      objects: line.objects)
    let ofRecord = ranked.filter { other in
      other.first == line.first && other.offset != line.offset && !other.isPlain && !other.isFrame
    }
    // The failure just before may have the host or path that this line lacks.
    let earlier = LineRanking.lineWithObjects(before: line, in: ranked).flatMap { other in
      line.objects.contains(where: line.messageText.contains) ? nil : other
    }
    error.also = ([earlier].compactMap(\.self) + ofRecord).prefix(Self.maxFurtherLines).map(
      \.evidence)
    error.signatures = line.candidate.signatures ?? []
    return error
  }

  /// The finding for the diagnosis: `failure/CLASS`, `failure/perhaps/CLASS` or
  /// `failure/unexplained`.
  package var finding: Finding? {
    let subject = Subject.service(analysis.service.name)
    guard let known = line.failureClass else {
      guard !analysis.service.hasFailed, analysis.loop == nil,
        analysis.hasEnded || status == .current
      else { return nil }
      return Finding(
        id: FailureID.unexplained, kind: .log, severity: .error,
        title: analysis.hasEnded ? "It exited with an error" : "Its log ends with an error",
        subject: subject, count: line.count, last: line.lastTime, samples: [line.evidence],
        values: analysis.hasEnded ? ["ended": ["yes"]] : [:])
    }
    return Finding(
      id: isCertain ? FailureID.of(known) : FailureID.hint(of: known), kind: .log,
      severity: .error, title: title(known),
      proves: rule?.explanation ?? "",
      subject: subject, count: line.count, last: line.lastTime, samples: [line.evidence],
      values: values, condition: LoggedCondition(known))
  }

  /// The rule with advice for the line, or else for another line of the same error.
  private var advice: AdvisingRule? {
    // What a server logs every day about its clients needs no advice.
    let isRaised = line.isException || line.offset > 0 || analysis.hasEnded
    let isAboutClient = line.candidate.isHarmless && line.failureClass?.isAboutClient == true
    guard isCertain || isRaised || !isAboutClient else { return nil }
    if let own = line.advice, !own.isCatchAll { return own }
    let related = ranked.filter { other in
      abs(other.last - line.last) <= Self.maxRelatedRecords
        && other.failureClass == line.failureClass
    }
    return ([line] + related).compactMap(\.advice).max(by: AdvisingRule.isLessSpecific)
  }

  /// The rule that explains the line.
  private var rule: Rule? { advice?.rule ?? line.knownError }

  /// Whether the class is known well enough to act on.
  private var isCertain: Bool {
    // A routine line that dominates a log, or that its product knows and dies of, is no longer routine.
    let isClear =
      line.isClear || line.quality == .knownError && analysis.hasEnded
      || line.candidate.isHarmless && line.weights.count == 1
        && line.count >= HealthPolicy.minRepeats
    return line.quality >= .knownMessage && isClear && line.recordLevel != .quiet
      && status == .current
  }

  /// The values for a remedy, with objects sorted by shape: `/data/x`, `DB_PASSWORD`, `db:5432`.
  private var values: [String: [String]] {
    let objects = line.objects
    var values = ["object": objects]
    values.merge(advice?.values ?? [:]) { _, advice in advice }
    values["raises"] = line.knownError?.settingToRaise.map { [$0] }
    if advice?.isHint != true { values["wanted-mode"] = line.knownError?.mode.map { [$0] } }
    if analysis.hasEnded { values["ended"] = ["yes"] }
    values["path"] = objects.filter { $0.hasPrefix("/") }
    values["setting"] = objects.filter { name in
      name.hasPrefix("--")
        || name.contains("_") && name.allSatisfy { $0.isUppercase || $0.isNumber || $0 == "_" }
    }
    // A program may refuse a key in its own spelling, such as `max-size`.
    if line.failureClass == .settingInvalid, values["setting"]?.isEmpty == true {
      values["setting"] = objects.prefix(1).filter { Self.isKey($0, in: line.messageText) }
    }
    let addresses = objects.filter { object in
      object.split(separator: ":").count == 2 && object.last?.isNumber == true
        && !object.contains("/")
    }
    values["address"] = addresses
    values["port"] =
      addresses.compactMap { $0.split(separator: ":").last.map(String.init) }
      + objects.filter { Int($0).map { (1...65_535).contains($0) } ?? false }
    values["host"] = addresses.compactMap { $0.split(separator: ":").first.map(String.init) }
    // The required owner is known only for the product's own data folders.
    let classifier = analysis.classifier
    let folder = classifier.library.products.filter { classifier.products.contains($0.name) }
      .flatMap(\.data).first { folder in
        (values["path"] ?? []).contains { $0 == folder.path || $0.hasPrefix(folder.path + "/") }
      }
    values["data"] = folder.map { [$0.path] }
    values["owner"] = folder?.owner.map { [$0] }
    return values.filter { !$0.value.isEmpty }
  }

  private func title(_ known: FailureClass) -> String {
    if let own = rule?.completeTitle { return own }
    let kind = analysis.classifier.library.classTitles[known] ?? known.rawValue
    guard let object = line.objects.first(where: Self.isName), Self.fits(object, known) else {
      return kind
    }
    let isSubject = !Self.classesWithoutSubject.contains(known)
    return isSubject ? "\(kind): \(object)" : "\(kind) (the error names \"\(object)\")"
  }

  /// The classes whose title has no word that a name could stand for, as a host does for "a peer".
  private static let classesWithoutSubject: Set<FailureClass> = [
    .clusterMembership, .outOfMemory, .programBug, .dataVersion, .dataDamaged, .dataLocked,
    .kernelSetting, .protocolMismatch, .refusedByPolicy, .wrongPlatform,
  ]

  /// Whether an object has the form of what a class is about; lines name other things too.
  private static func fits(_ object: String, _ failureClass: FailureClass) -> Bool {
    switch failureClass {
    case .settingInvalid, .settingMissing:
      // A path without an extension is a folder, which is the value of a setting at most.
      object.contains(where: \.isLetter) && !NamedObjects.isSourceFile(object)
        && (!object.hasPrefix("/") || object.contains("."))
    case .pathNotPermitted, .protocolMismatch: object.contains(where: \.isLetter)
    // `ECONNREFUSED` and `AH00957` are codes, and `DB_HOST` is a setting.
    case .connectionRefused, .nameNotResolved, .peerUnreachable:
      object.first?.isUppercase != true || !object.allSatisfy { $0.isUppercase || $0.isNumber }
    case .databaseNotPrepared: !object.contains("/")
    default: true
    }
  }

  private static func isKey(_ object: String, in message: String) -> Bool {
    let text = message.lowercased()
    let isCalledUnknown = ["unknown", "unrecogni"].contains { word in text.contains(word) }
    return isCalledUnknown && !text.contains("unknown command") && object.first?.isLetter == true
      && object.allSatisfy { $0.isLetter || $0.isNumber || "_-.".contains($0) }
  }

  /// Whether an object fits a title: a short name, path or address, and not code such as
  /// `Shop::Till`.
  private static func isName(_ object: String) -> Bool {
    object.count <= 60 && !object.contains("::") && object.first != "_"
      && object.allSatisfy { $0.isLetter || $0.isNumber || "/._-:@+".contains($0) }
      || Placeholder.addresses(in: object) == [object]
  }
}

extension LogAnalysis {
  /// The last line of the requests that keep failing, for a log that gives no reason.
  package func failedRequest(_ statuses: [SymptomStatus]) -> DecisiveLine? {
    zip(entries, statuses).first { $0.request != nil && $1.isEvidence }?.0.request.map {
      DecisiveLine(service: service.name, evidence: $0)
    }
  }

  /// The findings beside the decisive line: a restart loop, and requests that keep failing.
  package func findings(statuses: [SymptomStatus]) -> [Finding] {
    let subject = Subject.service(service.name)
    let restarts = loop.map { line in
      Finding(
        id: "container/restart-loop", kind: .log, severity: .error,
        title: "It keeps restarting",
        proves: "Its log shows several starts, so the program exited in between.",
        subject: subject,
        count: line.count,
        samples: [
          Evidence(source: line.source, line: line.line, time: line.time, text: line.written)
        ],
        values: ["ended": ["yes"]])
    }
    let requests = zip(entries, statuses).filter { $0.lines.isEmpty && $1 == .current }
    return [restarts].compactMap { $0 } + requests.flatMap { entry, _ in findings(of: entry) }
  }

  /// The finding on failing requests, and a second one where a cause can rest on how they fail.
  private func findings(of requests: Entry) -> [Finding] {
    let symptom = requests.symptom
    let isRefused = symptom.kind == .refusedRequests
    let refusal = "Nearly all requests " + (symptom.isAbandoned ? "get no answer" : "are refused")
    let general = isRefused ? refusal : "A request keeps failing with a server error"
    var values = ["failing": ["yes"]]
    if isRefused, symptom.route != nil { values["one-route"] = ["yes"] }
    let manner: String? =
      switch symptom.route?.kind {
      case .forbidden: "http/writes-forbidden"
      case .redirectLoop: "http/redirect-loop"
      case .tooLarge, .serverError, .lost, nil: nil
      }
    let ids = [isRefused ? "http/requests-refused" : "http/requests-failing", manner]
    return ids.compactMap { $0 }.map { id in
      Finding(
        id: id, kind: .log, severity: .error,
        title: symptom.route.map { "It " + $0.phrase } ?? general, subject: .service(service.name),
        count: symptom.count, first: symptom.first.time, last: symptom.last.time,
        samples: [requests.request].compactMap { $0 }, values: values)
    }
  }
}

extension Place {
  /// Whether it lies just above another, so that a parser's error there may only follow from it.
  fileprivate func mayLead(to other: Place) -> Bool {
    file == other.file && (1...4).contains(other.line - line)
  }
}
