import Basics
import Findings
import Health
import Intake

/// The conditions of the change table, for one change and one failure.
struct ChangeFacts {
  /// Whose change it is, seen from the failing service; the nearest last.
  enum Distance: Int {
    case other, server, own
  }

  let change: Difference.Change
  let failure: FailureContext
  /// Nil for a change that the user wrote.
  let update: Update?
  private let errorWords: Set<String>

  init(_ change: Difference.Change, _ failure: FailureContext, update: Update? = nil) {
    self.update = update
    self.change = change
    self.failure = failure
    errorWords = Difference.words(in: failure.error)
  }

  private var shown: RecentChange { change.shown }

  /// The change with the greater list is shown and reverted first; the first difference decides.
  var precedence: [Int64] {
    let shared = change.words(isAdded: true).intersection(errorWords).count
    let isSecret = failure.hasChangedSecret && change.isHidden
    let signs = [isNamed, mayBeCause && hidesData || isSecret, isFileNamed].map { $0 ? 1 : 0 }
    let counts = signs + [distance.rawValue, min(ChangePolicy.maxSharedWords, shared)]
    return counts.map(Int64.init) + [shown.time.nanoseconds]
  }

  // MARK: Whose change it is

  var distance: Distance {
    if shown.service == failure.root { return .own }
    return failure.servers.contains(shown.service) ? .server : .other
  }

  var isBesideNewImage: Bool { failure.mayLieInNewImage && !shown.changesImage }
  var isInClient: Bool { failure.clients.contains(shown.service) }
  var isKnownOnlyFromGit: Bool { shown.workedUntil == nil }

  /// Whether its lines define a new service, which shows that the stack is still being set up.
  var addsService: Bool {
    let added = change.undo?.present.split(whereSeparator: \.isNewline) ?? []
    return failure.newServices.contains { name in added.contains { $0.trimmingBlanks == "\(name):" }
    }
  }

  /// Whether the change can reach the failing service; a running server also reports what its
  /// clients do wrong.
  var isRelated: Bool {
    if distance != .other { return true }
    // A service that behaves differently without giving a reason may be affected by any change.
    if failure.isDeviation, isInClient || !failure.statesOwnReason && !isCoincidence { return true }
    let mayBeAboutClient = failure.decisive?.failureClass?.isAboutClient != false
    let isInvolved =
      failure.affected.contains(shown.service) || errorWords.contains(shown.service)
      || mayBeAboutClient && failure.directClients.contains(shown.service)
    return failure.isServing && (isNamed || isInvolved)
  }

  // MARK: What the error says

  /// Whether the error has a changed word or the number of a changed line, or names the file whose
  /// syntax was changed.
  var isNamed: Bool {
    !namedWords.isEmpty || shown.lines.contains { namedNumbers.contains($0.number) }
      || change.mistake == .syntax && isFileNamed
  }

  /// The line of the file that the error is about.
  var namedLine: Int? {
    let withWord = shown.lines.filter { line in
      line.isAdded && !Difference.words(in: line.text).isDisjoint(with: namedWords)
    }
    return namedNumbers.first ?? (withWord.count == 1 ? withWord[0].number : nil)
  }

  /// Whether the former text is what the user meant.
  ///
  /// A misspelling that the project proves needs no error, but is not the reason of an error that
  /// is about something else.
  var isTypingError: Bool {
    guard let mistake = change.mistake else { return false }
    let known = failure.decisive?.failureClass
    let isAboutOther = known?.isAboutPeer == false && failure.decisive?.objects.isEmpty == false
    return isNamed || mistake == .provenSpelling && !isAboutOther
  }

  /// Whether the service fails at the new spelling or syntax, and was never seen to fail with the former.
  ///
  /// The number of a line is no proof: its spelling may have been corrected, and its value be wrong.
  var isRejectedTypingError: Bool {
    guard let mistake = change.mistake, distance == .own, shown.commit == nil, !isAfterLastError,
      failure.isFailing || failure.isDeviation, !failure.isErrorUsual, !hasEndedAnError,
      change.failedBefore?.contains(failure.root) != true
    else { return false }
    return mistake == .syntax ? isNamed : !namedWords.isDisjoint(with: change.words(isAdded: true))
  }

  /// Tables that are missing after a change of storage are in the former place.
  var hidesData: Bool {
    failure.decisive?.failureClass == .databaseNotPrepared
      && (change.dropsMount == true || change.hold == .otherData)
  }

  private var fileName: String { shown.name.lastPathPart ?? shown.name }
  var isFileNamed: Bool { failure.error.contains(fileName) }

  /// A plain word that both have is a coincidence beside work that has succeeded, and in a line
  /// that the service does not read and that does not name it.
  private var namedWords: Set<String> {
    var common = change.changedWords.intersection(errorWords)
    // The wording of a known failure, such as `failed for user`, names nothing; its values do.
    if let line = failure.decisive,
      line.failureClass == .wrongCredentials || line.failureClass?.isAboutPeer == true
    {
      let values = Difference.words(in: line.objects.joined(separator: " "))
      let plain = line.evidence.text.lowercased().split(separator: " ").filter {
        $0.allSatisfy(\.isLetter)
      }
      common.subtract(Set(plain.map(String.init)).subtracting(values))
    }
    // Any error about a server has that server's name.
    if distance == .server { common.remove(shown.service) }
    let isElsewhere =
      distance == .other && change.mistake == nil
      && !change.words(isAdded: true).contains(failure.root)
    return hasSucceeded || isElsewhere ? common.filter { $0.contains("_") } : common
  }

  /// The lines of the file that the error names, as `a.conf:9` or `line 9`, or that its words mark.
  private var namedNumbers: [Int] {
    let words = isFileNamed ? failure.error.split { " :,;()[]\"'=".contains($0) } : []
    let written = zip(words, words.dropFirst()).compactMap { before, number -> Int? in
      guard before.hasSuffix(fileName) || before.lowercased().hasPrefix("line") else { return nil }
      return Int(number.prefix(while: \.isNumber).prefix(9))
    }
    let marked = (failure.decisive?.places ?? []).filter { $0.isWrong && $0.file == shown.name }
    return written + marked.map(\.line)
  }

  // MARK: What has happened since

  /// Whether nothing speaks against it: it is near, has not lasted, and is the user's own.
  var mayBeCause: Bool {
    isRelated && !hasLasted && (isNamed || change.hold != .writtenByProgram)
  }

  /// Whether only its time connects it with the error, and its service has worked with it.
  var isCoincidence: Bool {
    func parts(_ text: String) -> Set<String> {
      Difference.words(in: text.replacing("_", with: " "))
    }
    let changed = parts(shown.lines.map(\.text).joined(separator: " "))
    return shown.hasWorkedSince && !isNamed && !hidesData
      && changed.isDisjoint(with: parts(failure.error))
  }

  /// Whether it was made in a server, while the error has a reason of its own.
  var isInUninvolvedServer: Bool {
    distance == .server && !isNamed && !hidesData && failure.statesOwnReason
      && !errorWords.contains(shown.service) && !mayBeRefusedByServer
  }

  /// Whether the error is a refusal that its service could have sent; over HTTP, one has a status.
  private var mayBeRefusedByServer: Bool {
    let known = failure.decisive?.failureClass
    guard known?.isAboutClient == true || known == .limitReached else { return false }
    guard failure.webServers.contains(shown.service) else { return true }
    // `errorWords` also has the status with which the failing service itself has responded.
    return Difference.words(in: failure.decisive?.evidence.text ?? "").contains { word in
      (400..<600).contains(Int(word) ?? 0) || word == "unauthorized" || word == "forbidden"
    }
  }

  /// Whether the work that now fails, at the root or else at its clients, has succeeded with it.
  var hasSucceeded: Bool {
    // Without a result for each service, it counts whether the changed one has worked at all.
    guard let succeeded = change.succeeded else { return shown.hasWorkedSince }
    if let own = succeeded[failure.root] { return own }
    let ofClients = succeeded.filter { failure.clients.contains($0.key) }.values
    return !ofClients.isEmpty && !ofClients.contains(false)
  }

  /// Whether the change answers an error or warning that has not come since.
  var hasEndedAnError: Bool { hasRemovedRejectedWord || hasAddedRequestedSetting }

  /// Whether a message named a setting until the change added it, and the present error does not.
  private var hasAddedRequestedSetting: Bool {
    guard change.isAddition, distance == .own, failure.isServing, !isNamed else { return false }
    func words(in text: String) -> [Substring] {
      text.split { character in !character.isAlphanumeric(or: "_") }
    }
    // Only a name such as `MaxSize` or `max_size` cannot stand in a message by chance.
    let names = shown.lines.map(\.text).flatMap(words).filter { word in
      word.contains("_")
        || zip(word, word.dropFirst()).contains { one, next in one.isLowercase && next.isUppercase }
    }
    return failure.errors.contains { earlier in
      earlier.time ?? change.effective < change.effective
        && words(in: earlier.text).contains(where: Set(names).contains)
    }
  }

  /// Whether an error between the good state and the change quotes a word that the change removed.
  private var hasRemovedRejectedWord: Bool {
    guard let worked = shown.workedUntil else { return false }
    func words(isAdded: Bool) -> Set<Substring> {
      let lines = shown.lines.filter { $0.isAdded == isAdded }
      return Set(lines.flatMap { $0.text.split { !$0.isAlphanumeric(or: "_") } })
    }
    let removed = words(isAdded: false).subtracting(words(isAdded: true))
    let quoted = removed.filter { $0.count >= ChangePolicy.minFailedWordLength }.map { "'\($0)'" }
    return failure.errors.contains { earlier in
      guard let time = earlier.time, worked < time, time < shown.time else { return false }
      return quoted.contains { earlier.text.contains($0) && !failure.error.contains($0) }
    }
  }

  var hasRetired: Bool {
    change.isProven || (shown.hasWorkedSince || hasSucceeded) && delay > ChangePolicy.maxHintDelay
  }

  /// Whether the service did work with the former text, and was never seen to fail with it.
  var wasFormerGood: Bool {
    !isKnownOnlyFromGit && failure.hasWorked && change.failedBefore?.contains(failure.root) != true
  }

  /// Whether the error was there before the change.
  ///
  /// A file has only the time of its last edit, so an error that names the change may be older than that.
  var isErrorOlder: Bool {
    guard let first = [failure.onset, failure.refusedSince].compactMap({ $0 }).min(),
      let limit = isNamed ? shown.workedUntil.map({ min($0, shown.time) }) : shown.time
    else { return failure.isErrorUsual }
    return failure.isErrorUsual || limit.seconds(since: first) > ChangePolicy.clockSlack
  }

  /// Whether the service has crashed, or its work or that of a client has failed, ever since.
  var hasFailedSince: Bool {
    let names = failure.clients.union([failure.root])
    if names.contains(where: { change.succeeded?[$0] == false }) { return !hasSucceeded }
    return !hasSucceeded && failure.isFailing && (isNamed || !change.isProven)
  }

  /// Whether all conditions hold under which a change is more than a note.
  var isCause: Bool { mayBeCause && wasFormerGood && !isErrorOlder && hasFailedSince }

  var isAfterLastError: Bool {
    [failure.onset, failure.lastError].compactMap { $0 }.max().map { shown.time > $0 } ?? false
  }

  private var hasLasted: Bool {
    let isProven = change.isProven && !failure.isDeviation
    // An earlier edit of a client does not explain an error that has a reason of its own.
    let isInUninvolvedClient = isInClient && isCoincidence && failure.statesOwnReason
    let limit = isInUninvolvedClient ? ChangePolicy.maxHintDelay : ChangePolicy.maxDelay
    return !isNamed && (hasSucceeded || isProven) || shown.hasWorkedSince && delay > limit
  }

  /// The seconds from when the service got the change until it failed.
  private var delay: Double {
    (failure.onset ?? failure.lastError)?.seconds(since: change.effective) ?? 0
  }
}
