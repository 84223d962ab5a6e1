import Findings
import Health

/// The line that stands for a burst of one kind.
extension ServiceTimeline {
  /// A line without the logger's timestamp, or only its error if the line holds that as JSON.
  func errorText(of kind: Activity.Kind, in line: String) -> String {
    let group = activity.errors.all.first { group in group.key.matches(kind.first.errorKey) }
    guard let error = group?.error else { return line }
    if error.type != nil, line.contains("{\"") { return error.text }
    guard line.first?.isNumber == true else { return line }
    guard let range = line.firstRange(of: error.text) else {
      if error.type != nil { return line.hasSuffix(error.message) ? error.text : line }
      // The group has the values of its first line, so only the first words are the same.
      let opening = error.text.prefix { character in !character.isNumber }
      let start = opening.contains(" ") ? line.firstRange(of: opening)?.lowerBound : nil
      return String(line[(start ?? line.startIndex)...])
    }
    return String(line[range.lowerBound...])
  }

  /// A kind may keep all fields of a structured warning; its error group has the message alone.
  func message(of kind: Activity.Kind) -> String {
    let group = activity.errors.all.first {
      $0.first.record == kind.bursts.kept.first?.first.record
    }
    return group?.sample.text ?? String(kind.text.prefix { $0 != "\n" })
  }

  private func instance(of kind: Activity.Kind, at place: Occurrence) -> ErrorGroup.Instance? {
    activity.errors.all.first { group in group.key.matches(kind.first.errorKey) }?
      .instance(at: place)
  }

  /// The kind without the values of its first record, for a later burst.
  func sampled(_ kind: Activity.Kind, at place: Occurrence) -> Activity.Kind {
    guard kind.bursts.kept.first?.first != place else { return kind }
    var own = kind
    let group = activity.errors.all.first { group in group.key.matches(kind.first.errorKey) }
    if let instance = instance(of: kind, at: place) {
      // The message of nginx is always the same, and the values stand behind it.
      guard group?.error.type == nil, instance.message == group?.error.message else { return kind }
      own.first.excerpt = Excerpt(written: instance.line.text, message: instance.line.text)
    } else if let latest = kind.latest, kind.bursts.kept.last?.first == place {
      own.first = latest
    } else if let error = group?.error, error.type != nil, place.time != nil {
      own.first.excerpt = Excerpt(written: error.text, message: error.text)
    }
    return own
  }

  /// A line of the burst that begins at a place, with the values of that time where they were kept.
  func line(_ kind: Activity.Kind, at place: Occurrence) -> DecisiveLine {
    // A kind may have begun in the log of an earlier container.
    let isLatest = kind.bursts.kept.dropFirst().last?.first == place
    let ofLatest = isLatest ? kind.latest?.excerpt.words.message.prefix { $0 != "\n" } : nil
    let text = instance(of: kind, at: place)?.line.text ?? ofLatest.map(String.init)
    let evidence = Evidence(
      source: isLatest ? kind.latest?.source ?? kind.source : kind.source, line: place.line,
      time: place.time, text: text ?? message(of: kind), errorKey: kind.first.errorKey)
    return DecisiveLine(service: name, evidence: evidence)
  }
}
