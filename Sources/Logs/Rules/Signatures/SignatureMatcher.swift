package import Findings
package import LogStream
import YAML

/// Compares records with all signatures and adds up what they find.
///
/// Feed the records of each source in order. A value: matchers over parts of the input can run
/// apart and be merged, also over parts of one source when these are merged in their order. The
/// result is that of one matcher over all.
package struct SignatureMatcher: Sendable {
  package let index: RuleIndex
  var services: [ServiceTally] = []
  private var indexOfService: [String: Int] = [:]
  /// The index of the service of the last record.
  private var current = -1
  /// The latest time of any record, in nanoseconds since 1970.
  var latest: Int64?
  /// Made for the first record; a matcher that only merges needs none.
  private var search: RecordSearch?
  /// The last list of several ids that was asked for; a flood asks for the same again.
  private var lastIDs: (numbers: [Int], ids: [String]) = ([], [])
  private var captures: [Capture] = []
  /// The numbers of the signatures that matched the last record, whoever they may speak of; those
  /// that need many records are not among them.
  package private(set) var matched: [Int] = []
  private var isTrouble = false
  /// How bad the last record is by the signatures that speak of any service; nil where none matched.
  package private(set) var severity: Severity?

  /// The ids of the signatures that matched the last record, sorted.
  package mutating func matchedIDs() -> [String] {
    if matched.count <= 1 { return matched.first.map { index[$0].ids } ?? [] }
    if lastIDs.numbers != matched {
      lastIDs = (matched, matched.sorted().map { index[$0].signature.id })
    }
    return lastIDs.ids
  }

  /// Whether the last record is known, and by none of its signatures as trouble.
  package private(set) var isKnownHarmless = false

  /// The field in which a Weaviate record states the server's version.
  static let versionField: StaticString = "build_wv_version"
  static let weaviate = "weaviate"

  package init(_ index: RuleIndex) {
    self.index = index
  }

  package init(_ library: RuleLibrary) {
    self.init(library.index)
  }

  // MARK: What is known beforehand

  /// Says which image a service runs, for signatures that are restricted to services.
  package mutating func setImage(_ image: String, of service: String) {
    services[indexOfTally(service)].add(image: image)
  }

  // MARK: Matching

  /// Compares one record with all signatures.
  ///
  /// - Parameters:
  ///   - record: The record, lent for this call.
  ///   - source: The path of its input, for samples.
  ///   - service: The compose service or the best name known; the findings' subject.
  /// - Returns: Whether any signature explains the record.
  @discardableResult
  package mutating func match(
    _ record: Record, source: String, service: String
  ) -> RecordExplanation {
    let service = indexOfTally(service)
    if let time = record.time { latest = max(latest ?? time, time) }
    let version = record.fields[Self.versionField].flatMap { $0.isEmpty ? nil : $0 }
    if let version { services[service].note(version, of: Self.weaviate) }
    let texts = SearchedTexts(record)
    if search == nil { search = RecordSearch(index) }
    search?.search(record, texts)
    secretCues = search?.secretCues ?? SecretCues()
    var explanation = RecordExplanation.none
    if !matched.isEmpty { matched.removeAll(keepingCapacity: true) }
    (isTrouble, severity) = (false, nil)
    if let candidates = search?.candidates, !candidates.isEmpty {
      explanation = match(
        candidates, with: record, texts, source: source, service, statesVersion: version != nil)
    }
    isKnownHarmless = !matched.isEmpty && !isTrouble
    return explanation
  }

  /// The mark of the record that was matched last: of its message alone, or of all of its text.
  package func mark(of record: Record, isMessageOnly: Bool) -> Keywords.Mark? {
    search?.mark(of: record, isMessageOnly: isMessageOnly)
  }

  package var isFailureInMessage: Bool { search?.isFailureInMessage ?? false }

  /// What is known of all records with the shape of the one that was matched last.
  package var shapeNotes: ShapeNotes {
    // A mutating getter takes the matcher by its address; any other copies it for each record.
    mutating get { search?.notes ?? ShapeNotes() }
    set { search?.notes = newValue }
  }

  /// Frees the memory of the shapes, after the last record.
  package mutating func forgetShapes() { search = nil }

  /// The cues in the record that was matched last.
  package private(set) var secretCues: SecretCues = SecretCues()

  /// The indices of the formats that may match the record that was matched last.
  package func formats(for record: Record) -> [Int] {
    let found = search?.formats ?? []
    return record.fields.isEmpty || index.formatsOfFields.isEmpty
      ? found : found + index.formatsOfFields
  }

  /// Compares the record with all signatures of which a literal stands in it.
  private mutating func match(
    _ candidates: [SignatureCandidate], with record: Record, _ texts: SearchedTexts,
    source: String, _ service: Int, statesVersion: Bool
  ) -> RecordExplanation {
    var isExplained = false
    var restricted: [Int] = []
    for candidate in candidates {
      let (number, entry) = (candidate.number, index[candidate.number])
      if candidate.isSequence {
        if entry.isFollowed(by: record, texts) { follow(number, record, source: source, service) }
        continue
      }
      guard entry.matches(record, texts, templates: candidate.templates, captures: &captures)
      else { continue }
      let tally = services[service].indexOfTally(number)
      let isStated = statesVersion && entry.isOfWeaviate
      guard !isStated || services[service].isInStatedRange(entry, tally: tally) else { continue }
      let isUnsure = !isStated && entry.hasVersions
      let isGeneral = entry.signature.services.isEmpty
      services[service].noteMatch(of: entry)
      if entry.signature.rate == nil {
        matched.append(number)
        if entry.signature.severity >= .warning { isTrouble = true }
        if isGeneral { severity = max(severity ?? .neutral, entry.signature.severity) }
      }
      let container = services[service].name
      services[service].tallies[tally].add(
        captures, of: entry, record, container: container, source: source, isUnsure: isUnsure)
      if isGeneral, !isUnsure {
        isExplained = true
      } else if !isExplained {
        restricted.append(number)
      }
    }
    if isExplained { return .explained }
    if restricted.count > 1 { restricted.sort() }
    return restricted.isEmpty ? .none : .ifAdmitted(restricted)
  }

  /// Takes the line that a sequence waits for.
  private mutating func follow(_ number: Int, _ record: Record, source: String, _ service: Int) {
    guard let sequence = index[number].signature.sequence, let time = record.time else { return }
    let (tally, container) = (services[service].indexOfTally(number), services[service].name)
    services[service].tallies[tally].follow(
      sequence, at: time, container: container, source: source)
  }

  /// Decides what still waits for a line that never came.
  ///
  /// Every log counts as watched until the latest record of any source: logs are saved together.
  package mutating func finish() {
    guard let end = latest else { return }
    for service in services.indices {
      for (tally, number) in services[service].signatures.enumerated() {
        guard let sequence = index[number].signature.sequence else { continue }
        services[service].tallies[tally].finish(sequence, at: end)
      }
    }
  }

  // MARK: Results

  /// What was found so far, with the services as subjects.
  package var findings: FindingSet {
    var set = FindingSet()
    for service in services {
      for (number, matches) in zip(service.signatures, service.tallies) {
        let signature = index[number].signature
        guard let tally = service.admitted(matches, of: signature) else { continue }
        set.insert(tally.finding(signature, service: service.name))
      }
    }
    return set
  }

  /// The versions that the records of a service state, in order of first sight.
  package func statedVersions(of service: String) -> [String] {
    indexOfService[service].map { services[$0].stated } ?? []
  }

  /// Whether one of the signatures that matched some records of a service may speak of it.
  package func isExplained(by numbers: [Int], in service: String) -> Bool {
    guard let tally = indexOfService[service].map({ services[$0] }) else { return false }
    return numbers.filter(index.numbers.contains).contains { number in
      tally.isAdmitted(index[number].signature) && tally.isInKnownRange(index[number].signature)
    }
  }

  package func isExplained(byIDs ids: [String], in service: String) -> Bool {
    let seen = indexOfService[service].map { services[$0].signatures } ?? []
    return isExplained(by: seen.filter { ids.contains(index[$0].signature.id) }, in: service)
  }

  /// The ids of the signatures on whose admission an explanation depends.
  package func conditions(of explanation: RecordExplanation) -> [String] {
    guard case .ifAdmitted(let numbers) = explanation else { return [] }
    return numbers.count == 1 ? index[numbers[0]].ids : numbers.map { index[$0].signature.id }
  }

  /// How severe a line of a service is, by the worst of some signatures that may speak of it; nil
  /// without one.
  package func severity(by numbers: [Int], in service: String) -> Severity? {
    numbers.filter { isExplained(by: [$0], in: service) }.map {
      index[$0].signature.severity
    }.max()
  }

  // MARK: Merging

  /// Adds what another matcher of the same signatures found, in sources of its own or in later
  /// parts of the same ones.
  package mutating func merge(_ other: SignatureMatcher) {
    for service in other.services { merge(service) }
    latest = [latest, other.latest].compactMap { $0 }.max()
  }

  mutating func merge(_ other: ServiceTally) {
    let service = indexOfTally(other.name)
    services[service].merge(other, index)
  }

  /// The same with other names for the services; those without a name are left out.
  package func renamed(_ name: (String) -> String?) -> SignatureMatcher {
    var result = SignatureMatcher(index)
    result.latest = latest
    for service in services {
      guard let new = name(service.name) else { continue }
      var service = service
      service.name = new
      result.merge(service)
    }
    return result
  }

  /// Moves all line numbers behind lines of the same source that were counted apart.
  package mutating func shift(lines: Int) {
    guard lines > 0 else { return }
    for service in services.indices { services[service].shift(lines: lines) }
  }

  /// Drops all that is known of a service.
  package mutating func forget(_ service: String) {
    services.removeAll { $0.name == service }
    indexOfService = Dictionary(zip(services.map(\.name), 0...)) { first, _ in first }
    current = -1
  }

  private mutating func indexOfTally(_ service: String) -> Int {
    if current >= 0, services[current].name == service { return current }
    current = indexOfService[service] ?? services.count
    if current == services.count {
      services.append(ServiceTally(name: service))
      indexOfService[service] = current
    }
    return current
  }
}
