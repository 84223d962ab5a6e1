import Basics
import Findings
import Health
package import Places
import Rules

/// Finds the lines of the user's files that the error is about.
extension ServiceFailure {
  /// So many further errors are looked up.
  private static let maxSearched: Int = 6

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
}

extension Place {
  /// Whether it lies just above another, so that a parser's error there may only follow from it.
  fileprivate func mayLead(to other: Place) -> Bool {
    file == other.file && (1...4).contains(other.line - line)
  }
}
