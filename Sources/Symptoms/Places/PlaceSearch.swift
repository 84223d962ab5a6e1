import Basics
package import Findings

/// Finds the lines of a service's settings that an error is about, for any program.
package struct PlaceSearch {
  typealias Line = SearchedSettings.Line

  /// A word of the error where it stands in the settings.
  struct Match {
    let term: Term
    let hit: Hit
    let weight: Int

    /// Whether the error is about it, and does not merely share a word with its line.
    func isSubject(of complaint: Complaint) -> Bool {
      let namesSetting = hit.isKey && (term.isQuoted || term.isCompound)
      let namesFile = complaint.isOfFiles && term.text.contains(where: "./".contains)
      return term.blame != nil || namesSetting || namesFile || complaint.isOfAddress
        || hit.isInSecret
    }
  }

  let service: String
  let settings: SearchedSettings
  let index: WordIndex

  private static let subjectNote = "the error is about this"
  private static let maxPlaces = 2
  /// A blamed word reaches it alone; any other needs both quotes and a form, or a second word.
  private static let minWeight = 3

  package init(service: String, _ settings: SearchedSettings) {
    (self.service, self.settings, index) = (service, settings, WordIndex(settings.lines))
  }

  /// The best place, perhaps with a second that belongs to it; none where that would be a guess.
  package func places(of complaint: Complaint) -> [Place] {
    let own = terms(in: complaint.text)
    let around = complaint.context.flatMap(terms)
    let blamed = around.filter {
      $0.isOffered || $0.blame != nil || $0.weight >= Self.minWeight && !$0.isPath
    }
    let searches: [() -> [Place]] = [
      { atPosition(complaint, own + around) },
      { ofUnsetVariable(complaint, own + (complaint.isFatal ? around : [])) },
      { ofLogin(complaint, own) },
      { ofWords(own.filter { $0.blame != nil }, besides: own + blamed, .service, complaint) },
      { ofOtherService(complaint, own) },
      { ofMissingName(complaint, own) },
      { ofWords(own, besides: own, .service, complaint) },
      { ofMount(complaint, own + (complaint.isOfFiles ? termsBesideFrames(of: complaint) : [])) },
      { complaint.mayBeOfSettings ? ofWords(blamed, besides: blamed, .service, complaint) : [] },
      { ofWords(own.filter { $0.weight > Self.minWeight }, besides: own, .server, complaint) },
    ]
    for search in searches {
      let places = search().distinct(by: \.location)
      if !places.isEmpty { return Array(places.prefix(Self.maxPlaces)) }
    }
    return []
  }

  /// The line that a running program rejects, or the key that its warning calls unknown.
  ///
  /// Other words of a working program may be its clients'.
  package func rejectedSetting(in warning: Complaint) -> Place? {
    let named = warning.isFatal ? places(of: warning) : atPosition(warning, terms(in: warning.text))
    if var place = named.first, place.isWrong {
      place.isWrong = !warning.says("deprecat", "obsolete", "ignor", "skipping")
      return warning.says("deprecat") ? nil : place
    }
    let blamed = terms(in: warning.text).filter { $0.blame != nil && $0.weight > Self.minWeight }
    let found = blamed.flatMap { matches(of: $0, .service, warning) }
    guard warning.mayBeOfSettings, found.count == 1, let match = found.first, match.hit.isKey,
      match.term.blame == .rejected || settings.targets[match.hit.line.file] != nil
    else { return nil }
    return match.hit.line.place(match.hit.text, "\(service) warns about this word")
  }

  private func terms(in text: String) -> [Term] {
    Term.all(in: text).filter { $0.isQuoted || !settings.ordinaryWords.contains($0.text) }
  }

  /// A frame names the code that ran, and not the file that it could not use.
  private func termsBesideFrames(of complaint: Complaint) -> [Term] {
    complaint.context.flatMap { line in
      let code: [String] = Position.all(in: line) { _ in false }.compactMap(\.path)
      return terms(in: line).filter { term in !code.contains(term.text) }
    }
  }

  // MARK: Words

  /// The line that has one of the wanted terms, and more of all terms than any other line.
  private func ofWords(
    _ wanted: [Term], besides all: [Term], _ owner: SearchedSettings.Owner, _ complaint: Complaint
  ) -> [Place] {
    guard !wanted.isEmpty else { return [] }
    let found = all.distinct(by: \.text).filter { $0.weight > 0 || complaint.isOfAddress }
      .flatMap { matches(of: $0, owner, complaint) }
    let lines = Dictionary(grouping: found, by: \.hit.line.location).values.compactMap { matches in
      let best = matches.filter { match in
        match.isSubject(of: complaint) && wanted.contains { $0.text == match.term.text }
      }
      .max { ($0.weight, $0.term.isQuoted ? 1 : 0) < ($1.weight, $1.term.isQuoted ? 1 : 0) }
      let weights = matches.distinct(by: \.hit.bytes.lowerBound).map(\.weight)
      return best.map { (match: $0, weight: weights.reduce(0, +)) }
    }
    // A quoted word alone is enough where the program dies of it, and one line has it.
    let isPlain =
      complaint.isFatal && complaint.mayBeOfSettings && lines.allSatisfy(\.match.term.isQuoted)
    let top = max(Self.minWeight - (isPlain ? 1 : 0), lines.map(\.weight).max() ?? 0)
    let best = lines.filter { $0.weight == top }.map(\.match).sorted {
      ($0.hit.line.file, $0.hit.line.number) < ($1.hit.line.file, $1.hit.line.number)
    }
    if best.count == 1 { return places(of: best[0], all, complaint) }
    guard best.count == Self.maxPlaces, top > Self.minWeight else { return [] }
    return best.map { $0.hit.line.place($0.hit.text, Self.subjectNote) }
  }

  /// The one value of another service that the error quotes, as a server quotes its clients.
  private func ofOtherService(_ complaint: Complaint, _ terms: [Term]) -> [Place] {
    // A module is in the image, whatever a host or a database is called.
    guard complaint.failureClass != .moduleMissing else { return [] }
    for term in terms where term.isQuoted && !term.isPath && !term.isOffered {
      let hits = index.hits(of: term.text).filter { !$0.line.isComment && $0.isWholeName }
      guard hits.count == 1, let hit = hits.first, hit.line.owner != .service,
        hit.text == term.text, !hit.isKey, !hit.isInSecret, !hit.line.isOfAccounts
      else { continue }
      let place = hit.line.place(hit.text, Self.subjectNote)
      let found = respelled(place, hit, offered: [])
      // A refused user may be right, and only its password wrong.
      if term.blame != nil { return [found] }
      if complaint.isLoginFailure, found != place { return [place] }
    }
    return []
  }

  /// Where a term stands, or else the first of its pieces that stands anywhere.
  func matches(of term: Term, _ owner: SearchedSettings.Owner, _ complaint: Complaint) -> [Match] {
    // A message about a file's content names the file, and the line that names it too is right.
    guard !term.isOffered, file(at: String(term.text.prefix { $0 != ":" })) == nil,
      !settings.mounts.contains(where: { $0.target == term.text }),
      let weight = weight(of: term, in: complaint)
    else { return [] }
    let mounts = Set(settings.mounts.map(\.line.location))
    let named =
      term.blame == nil ? settings.targets.values.filter { complaint.text.contains($0) } : []
    let isAtServer = index.hits(of: term.text).contains { $0.line.owner == .server }
    for word in [term.text] + (isAtServer ? [] : term.pieces) {
      let hits = index.hits(of: word).filter { hit in
        hit.line.owner == owner && !hit.line.isComment && !mounts.contains(hit.line.location)
          && !named.contains { hit.line.text.contains($0) }
          && (term.isPath
            ? hit.isWholePath || word == term.text && hit.isFolderOfPath : hit.endsName)
          && (!word.hasPrefix("/") || hit.line.text.contains(word))
          && (!hit.isInSecret || hit.followsURLMark)
          && !(complaint.failureClass == .moduleMissing && hit.followsURLMark)
      }
      let whole = hits.filter(\.isWholeName)
      let verbatim = whole.filter { word.contains($0.text) }
      // A variable has a prefix before the name that the program logs: `APP_DB__HOST`.
      let prefixed = hits.filter { $0.isKey && word.parts.count > 1 }
      guard let best = [verbatim, whole, prefixed].first(where: { !$0.isEmpty }) else { continue }
      return best.distinct(by: \.line.location).map {
        Match(term: term, hit: $0, weight: weight - (word == term.text ? 0 : 1))
      }
    }
    return []
  }

  /// Nil for a term that this class of failure is not about, such as the user of a full disk.
  private func weight(of term: Term, in complaint: Complaint) -> Int? {
    let isVariable = term.text.contains("_") && !term.text.contains(where: \.isLowercase)
    if isVariable || term.text.hasPrefix("--") { return term.weight + 1 }
    // The setting that names a folder is right if only the data in it is wrong.
    let isPathError = [.fileMissing, .pathNotPermitted].contains(complaint.failureClass)
    if complaint.isOfFiles { return isPathError && term.isCompound ? term.weight + 2 : nil }
    if complaint.failureClass == .nameNotResolved { return term.isPath ? nil : term.weight + 3 }
    if complaint.isOfAddress { return term.text.contains(":") ? term.weight + 2 : nil }
    if complaint.failureClass == .wrongCredentials { return nil }
    return complaint.mayBeOfSettings || term.blame != nil ? term.weight : nil
  }

  /// The place of a match, with the definition of its variable or the other spelling of its word.
  func places(of match: Match, _ terms: [Term], _ complaint: Complaint) -> [Place] {
    let (hit, blame) = (match.hit, match.term.blame)
    if hit.isInSecret {
      return [hit.line.place(nil, "the error message contains a part of this value")]
    }
    if hit.isEmptyKey {
      return [hit.line.place(hit.text, "this is empty", isWrong: complaint.mayBeOfSettings)]
    }
    // A key that is "not found" is not among those that the program knows.
    let isUnknownKey = blame != nil && hit.isKey && complaint.failureClass == .settingInvalid
    let isRejected =
      complaint.mayBeOfSettings && hit.line.owner == .service
      && (blame == .rejected || isUnknownKey)
      && (!match.term.text.contains("://") || hit.text.contains("://"))
      // A program that rejects a file has accepted the folder in which it found it.
      && !(match.term.isPath && match.term.text.contains(hit.text + "/"))
    let note = isRejected ? "\(service) rejects this" : Self.subjectNote
    let place = hit.line.place(hit.text, note, isWrong: isRejected)
    if isRejected, let split = splitArgument(at: hit) { return [split] }
    let definitions = settings.variables.filter { hit.isKey && $0.use.location == place.location }
      .compactMap { $0.definition?.place($0.name, "its value is set here") }
    let isSuspect =
      hit.line.owner == .service
      && (blame != nil || [.nameNotResolved, .fileMissing].contains(complaint.failureClass))
    return [isSuspect ? respelled(place, hit, offered: terms.filter(\.isOffered)) : place]
      + definitions
  }

  /// The item of a command's list that begins with a rejected word, as one item for each word.
  private func splitArgument(at hit: Hit) -> Place? {
    let text = hit.line.text
    let item = settings.joinedArguments.first {
      $0.drop { $0 == "-" }.hasPrefix(hit.text + " ") && text.contains($0)
    }
    guard let item, let range = text.firstRange(of: item) else { return nil }
    var place = hit.line.place(item, "\(service) gets this as one argument", isWrong: true)
    let start = text[..<range.lowerBound]
    let quote = start.suffix(1).filter("\"'".contains)
    let joint = start.trimmingBlanks.hasPrefix("-") ? "\(quote)\n\(start)" : "\(quote), \(quote)"
    place.replacement = text.replacing(
      item, with: item.split(separator: " ").joined(separator: joint))
    return place
  }
}
