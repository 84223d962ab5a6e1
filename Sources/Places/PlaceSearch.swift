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
  }

  let service: String
  let settings: SearchedSettings
  let index: WordIndex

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
      { ofUnsetVariable(complaint, own) },
      { ofWords(own.filter { $0.blame != nil }, besides: own + blamed, .service, complaint) },
      { ofMissingName(complaint, own) },
      { ofWords(own, besides: own, .service, complaint) },
      { ofMount(complaint, own + (complaint.isOfFiles ? around : [])) },
      { complaint.mayBeOfSettings ? ofWords(blamed, besides: blamed, .service, complaint) : [] },
      { ofWords(own.filter { $0.weight > Self.minWeight }, besides: own, .server, complaint) },
    ]
    for search in searches {
      let places = search().distinct(by: \.location)
      if !places.isEmpty { return Array(places.prefix(Self.maxPlaces)) }
    }
    return []
  }

  /// The key that a warning calls unknown; other words of a working program may be its clients'.
  package func ignoredKey(in warning: Complaint) -> Place? {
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

  // MARK: Words

  /// The line that has one of the wanted terms, and more of all terms than any other line.
  private func ofWords(
    _ wanted: [Term], besides all: [Term], _ owner: SearchedSettings.Owner, _ complaint: Complaint
  ) -> [Place] {
    guard !wanted.isEmpty else { return [] }
    let found = all.distinct(by: \.text).filter { $0.weight > 0 || complaint.isOfAddress }
      .flatMap { matches(of: $0, owner, complaint) }
    let lines = Dictionary(grouping: found, by: \.hit.line.location).values.compactMap { matches in
      let best = matches.filter { match in wanted.contains { $0.text == match.term.text } }
        .max { $0.weight < $1.weight }
      let weights = matches.distinct(by: \.hit.bytes.lowerBound).map(\.weight)
      return best.map { (match: $0, weight: weights.reduce(0, +)) }
    }
    let top = max(Self.minWeight, lines.map(\.weight).max() ?? 0)
    let best = lines.filter { $0.weight == top }.map(\.match).sorted {
      ($0.hit.line.file, $0.hit.line.number) < ($1.hit.line.file, $1.hit.line.number)
    }
    if best.count == 1 { return places(of: best[0], all, complaint) }
    guard best.count == Self.maxPlaces, top > Self.minWeight else { return [] }
    return best.map { $0.hit.line.place($0.hit.text, "the error names this") }
  }

  /// Where a term stands, or else the first of its pieces that stands anywhere.
  func matches(of term: Term, _ owner: SearchedSettings.Owner, _ complaint: Complaint) -> [Match] {
    // A message about a file's content names the file, and the line that names it too is right.
    guard !term.isOffered, file(at: String(term.text.prefix { $0 != ":" })) == nil,
      !settings.mounts.contains(where: { $0.target == term.text }),
      let weight = weight(of: term, in: complaint)
    else { return [] }
    let mounts = Set(settings.mounts.map(\.line.location))
    let isAtServer = index.hits(of: term.text).contains { $0.line.owner == .server }
    for word in [term.text] + (isAtServer ? [] : term.pieces) {
      let hits = index.hits(of: word).filter { hit in
        hit.line.owner == owner && !hit.line.isComment && !mounts.contains(hit.line.location)
          && (term.isPath ? hit.isWholePath : hit.endsName)
          && (!word.hasPrefix("/") || hit.line.text.contains(word))
          && (!hit.isInSecret || hit.followsURLMark)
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
    let isOfPath = [.fileMissing, .pathNotPermitted].contains(complaint.failureClass)
    if complaint.isOfFiles { return isOfPath && term.isCompound ? term.weight + 2 : nil }
    if complaint.failureClass == .nameNotResolved { return term.isPath ? nil : term.weight + 3 }
    if complaint.isOfAddress { return term.text.contains(":") ? term.weight + 2 : nil }
    if complaint.failureClass == .wrongCredentials { return nil }
    return complaint.mayBeOfSettings || term.blame != nil ? term.weight : nil
  }

  /// The place of a match, with the definition of its variable or the other spelling of its word.
  func places(of match: Match, _ terms: [Term], _ complaint: Complaint) -> [Place] {
    let (hit, blame) = (match.hit, match.term.blame)
    if hit.isInSecret { return [hit.line.place(nil, "the error has a part of this value")] }
    if hit.isEmptyKey {
      return [hit.line.place(hit.text, "this is empty", isWrong: complaint.mayBeOfSettings)]
    }
    // A key that is "not found" is not among those that the program knows.
    let isUnknownKey = blame != nil && hit.isKey && complaint.failureClass == .settingInvalid
    let isRejected =
      complaint.mayBeOfSettings && hit.line.owner == .service
      && (blame == .rejected || isUnknownKey)
      && (!match.term.text.contains("://") || hit.text.contains("://"))
    let note = isRejected ? "\(service) rejects this" : "the error names this"
    let place = hit.line.place(hit.text, note, isWrong: isRejected)
    let definitions = settings.variables.filter { hit.isKey && $0.use.location == place.location }
      .compactMap { $0.definition?.place($0.name, "its value is set here") }
    let isSuspect =
      hit.line.owner == .service && (blame != nil || complaint.failureClass == .nameNotResolved)
    return (isSuspect ? respelled(place, hit, offered: terms.filter(\.isOffered)) : [place])
      + definitions
  }

  // MARK: Spelling

  /// Corrects a word that the program or the rest of the stack spells otherwise.
  ///
  /// Where one use stands against one, either may be the typing error, and both are shown.
  private func respelled(_ place: Place, _ hit: Hit, offered: [Term]) -> [Place] {
    let valid = offered.distinct(by: \.text).filter {
      WordIndex.isNear($0.text.letters, hit.text.letters)
    }
    if valid.count == 1 {
      return [corrected(place, hit, to: String(valid[0].text.drop { "-/".contains($0) }))]
    }
    let near = index.hits(near: hit.text).filter(\.isWholeName)
    guard let other = near.first, near.allSatisfy({ $0.text.letters == other.text.letters })
    else { return [place] }
    let isKnownKey = place.isWrong && hit.isKey && other.isKey && other.line.file == hit.line.file
    if isKnownKey || isRare(hit.text, beside: other.text) {
      return [corrected(place, hit, to: other.text)]
    }
    let second = other.line.place(other.text, "spelt differently here")
    return isRare(other.text, beside: hit.text) ? [second, place] : [place, second]
  }

  /// Whether the part in which a word differs stands once in the stack, and the other's more often.
  private func isRare(_ word: String, beside other: String) -> Bool {
    zip(word.parts, other.parts).first { $0.letters != $1.letters }.map {
      index.hits(of: $0).count == 1 && index.hits(of: $1).count > 1
    } ?? false
  }

  /// The place with a word as its correction, in the case and with the marks of the line.
  func corrected(_ place: Place, _ hit: Hit, to word: String) -> Place {
    let changes = zip(hit.text.parts, word.parts).filter { $0.letters != $1.letters }
    guard changes.count == 1, let (old, new) = changes.first, hit.text.ranges(of: old).count == 1
    else { return place }
    let cased =
      old == old.uppercased() ? new.uppercased() : old == old.lowercased() ? new.lowercased() : new
    var place = place
    place.replacement = hit.replaced(by: hit.text.replacing(old, with: cased))
    place.isWrong = true
    return place
  }
}
