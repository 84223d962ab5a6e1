import Basics
import BuiltInPatterns
package import Findings
import Health
import Redaction
import Rules

/// Describes the error for the diagnosis: its class, title, rule and values.
extension ServiceFailure {
  /// Lines of one class that are this close belong to one error.
  private static let maxRelatedRecords: Int = 4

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
  static func isName(_ object: String) -> Bool {
    object.count <= 60 && !object.contains("::") && object.first != "_"
      && object.allSatisfy { $0.isLetter || $0.isNumber || "/._-:@+".contains($0) }
      || Placeholder.addresses(in: object) == [object]
  }
}
