import Findings

extension IncidentRecord {
  /// Whether this record is another look at the incident of a stored one.
  func continues(_ stored: IncidentRecord) -> Bool {
    guard root == stored.root, !excludes(route: stored.route) else { return false }
    let isSameError =
      explanation.headline.filter(\.isLetter) == stored.explanation.headline.filter(\.isLetter)
    let isSameContainer = containerCreated == stored.containerCreated
    guard isStartKnown || ending != nil else { return isSameError && stored.ending == nil }
    // A mounted file can be spoiled twice in one container.
    let edits = [explanation.change, stored.explanation.change].compactMap { change in
      change?.kind == .file ? change?.time : nil
    }
    let isOtherChange = Set(edits).count > 1
    let beginsAfterEnd = stored.ending != nil && first > stored.last
    return overlaps(stored.first, stored.last) && !beginsAfterEnd
      && (isSameError || isSameContainer && !isOtherChange)
  }

  /// Takes what a later look has added; a look at fewer lines, or without the files, takes nothing away.
  fileprivate mutating func update(with later: IncidentRecord) {
    if later.explanation.detail >= explanation.detail { explanation = later.explanation }
    if later.failures >= failures {
      kind = later.kind
      route = later.route
      failures = later.failures
      size = later.size
    }
    if later.errorCount >= errorCount { errors = later.errors }
    var counts = later.activity
    _ = counts.prepend(activity)
    if counts.sum().records >= activity.sum().records { activity = counts }
    affected = Set(affected + later.affected).sorted()
    first = min(first, later.first)
    last = later.isEndKnown ? later.last : max(last, later.last)
    isStartKnown = isStartKnown || later.isStartKnown
    isEndKnown = later.isEndKnown
    containerCreated = later.containerCreated
    // A fault that goes on was not ended by an earlier repair.
    if later.ending == nil { repair = nil }
    ending = later.ending
  }

  private var errorCount: Int { errors.map(\.extent.count).reduce(0, &+) }
}

extension [IncidentRecord] {
  /// Adds a record, or updates the one of the same incident.
  mutating func merge(_ record: IncidentRecord) {
    let matches = indices.filter { index in record.continues(self[index]) }
    guard let oldest = matches.first else { return append(record) }
    // A fault that comes and goes turns out to be one incident.
    for index in matches.dropFirst().reversed() {
      let part = remove(at: index)
      self[oldest].update(with: part)
    }
    self[oldest].update(with: record)
  }
}
