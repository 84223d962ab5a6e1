import Basics
package import Findings

/// The search for what a program lacks, which by its nature is not in the files as it is named.
extension PlaceSearch {
  /// A variable that compose replaced by nothing, if the error is about it or about an empty text.
  func ofUnsetVariable(_ complaint: Complaint, _ terms: [Term]) -> [Place] {
    let unset = settings.variables.filter { $0.definition == nil }.distinct(by: \.name).prefix(32)
    let isEmpty = complaint.says("empty", "\"\"", "''", "no password")
    let named = unset.filter { variable in
      let line = WordIndex([variable.use])
      let kind = variable.name.parts.last?.lowercased() ?? ""
      // In a command, the option that it is the value of stands before it.
      let option = variable.use.text.parts.prefix { $0 != variable.name.parts.first }.last
      return terms.contains { term in
        term.isCompound && line.hits(of: term.text).contains(where: \.isKey)
          || term.text == option && variable.use.text.contains("--\(term.text)")
      }
        || (isEmpty || complaint.isLoginFailure) && complaint.says(kind)
    }
    let isOnlyOne = isEmpty && complaint.mayBeOfSettings && unset.count == 1
    guard let (name, use, _) = named.first ?? (isOnlyOne ? unset.first : nil) else { return [] }
    let place = use.place(name, "not set in \(settings.environment.file)", isWrong: true)
    let near = WordIndex(settings.environment.unused).hits(near: name)
      .filter { $0.isKey && $0.isWholeName }
    if near.count == 1, let hit = near.first {
      // `DB_USER: ${DB_USR}` shows by its key which of the two is the typing error.
      if WordIndex([use]).hits(of: hit.text).isEmpty {
        let note = "nothing uses this; \(use.location) needs \(name)"
        return [corrected(hit.line.place(hit.text, note), hit, to: name), place]
      }
    }
    let defined = (near + index.hits(near: name)).first {
      $0.line.file == settings.environment.file && $0.isKey && $0.isWholeName
    }
    guard let defined, let hit = WordIndex([use]).hits(of: name).last else { return [place] }
    return [corrected(place, hit, to: defined.text)]
  }

  /// The entry of a refused user in a file of accounts, or else the definition of the one password.
  func ofLogin(_ complaint: Complaint, _ terms: [Term]) -> [Place] {
    guard complaint.isLoginFailure else { return [] }
    let entries = terms.flatMap { index.hits(of: $0.text) }.filter { hit in
      hit.line.owner != .other && hit.line.text.hasPrefix(hit.text + ":")
        && hit.line.isOfAccounts
    }
    if entries.count == 1, let hit = entries.first {
      var place = hit.line.place(hit.text, "the login is checked against this line")
      // The rest is a password, in a form that redaction may not know.
      place.text = hit.text + ":…"
      return [place]
    }
    let passwords = settings.variables.filter { $0.name.contains("PASS") }.distinct(by: \.name)
    let isOwnUser = terms.contains { term in
      term.isQuoted
        && index.hits(of: term.text).contains { $0.line.owner == .service && $0.isWholeName }
    }
    guard isOwnUser, passwords.count == 1, let line = passwords[0].definition else { return [] }
    return [line.place(passwords[0].name, "\(service) reads its password from here")]
  }

  /// A missing name that is misspelt, commented out, or given to another service.
  func ofMissingName(_ complaint: Complaint, _ terms: [Term]) -> [Place] {
    let isMissing = complaint.failureClass == .settingMissing
    for term in terms where !term.isOffered && !term.isPath {
      guard term.blame != nil || term.isQuoted || isMissing && term.isCompound else { continue }
      let isNeeded = term.blame == .missing || isMissing
      let exact = index.hits(of: term.text).filter(\.endsName)
      let near = index.hits(near: term.text).filter { $0.line.owner != .other && $0.endsName }
      // A similar name counts only as the misspelt key of a setting that this very service lacks.
      // What it rejects and the files spell otherwise has been corrected since.
      let lacksSetting =
        isNeeded && complaint.mayBeOfSettings && term.blame != .rejected && term.weight > 3
        && complaint.failureClass != .settingInvalid && term.text.count > 4
        && !exact.contains { hit in hit.line.owner == .service }
      if lacksSetting, near.count == 1, let hit = near.first, hit.isKey, hit.line.owner == .service
      {
        let place = hit.line.place(hit.text, "\(service) looks for \(term.text)")
        return [corrected(place, hit, to: term.text)]
      }
      let keys = exact.filter(\.isKey)
      guard isNeeded, term.isCompound, keys.count == 1, let hit = keys.first else { continue }
      if hit.line.owner == .service, hit.line.isComment {
        return [
          hit.line.place(hit.text, "\(service) needs this; it is commented out", isWrong: true)
        ]
      } else if hit.line.owner != .service, !hit.line.isComment, isMissing {
        return [hit.line.place(hit.text, "set here, but \(service) does not get it")]
      }
    }
    return []
  }

  /// The line that makes the service listen on a port which nothing else in the stack names.
  package func unusedPort(among ports: Set<Int>) -> Place? {
    let mentions = ports.map(\.description).map { (port: String) in
      let exact = index.hits(of: port).filter { hit in hit.text == port }
      return exact.filter { hit in !hit.line.isComment }
    }
    let single = mentions.filter { hits in hits.count == 1 }
    let hits = single.joined().filter { hit in hit.line.owner == .service }
    guard hits.count == 1, let hit = hits.first else { return nil }
    return hit.line.place(
      hit.text, "\(service) gets its port \(hit.text) from \(hit.line.location)")
  }

  /// The mount that holds a path of the error, or that puts a missing file elsewhere.
  func ofMount(_ complaint: Complaint, _ terms: [Term]) -> [Place] {
    // `/etc/a.conf:7` is a position in a file that is there.
    for term in terms where term.isPath && !term.text.contains(":") {
      let path = term.text
      let isMissing =
        complaint.failureClass == .fileMissing
        || complaint.mayBeOfSettings && term.blame == .missing
      guard isMissing ? file(at: path) == nil : complaint.isOfFiles else { continue }
      let holder = settings.mounts.filter { path.isWithin($0.target) }
        .max { $0.target.count < $1.target.count }
      let namesakes = settings.targets.values.filter { $0.lastPathPart == path.lastPathPart }
      let beside = settings.mounts.filter { mount in
        let depth = mount.target.split(separator: "/").count
        let start = path.split(separator: "/").prefix(depth).joined()
        return WordIndex.isNear(start.letters, mount.target.letters)
          || namesakes.contains { $0.isWithin(mount.target) }
      }
      if isMissing, holder?.target != path, beside.count == 1, let (target, line) = beside.first {
        return [line.place(target, "\(service) looks for \(path)", isWrong: true)]
      }
      if let (target, line) = holder {
        return [line.place(target, "the path in the error message is in this mount")]
      }
    }
    return []
  }
}
