import Basics
import Findings
import Health
package import Places
import Rules

/// Finds the lines of the user's files that the error is about.
extension ServiceFailure {
  /// Looks the line up in the user's files.
  ///
  /// A wrong line there shows the class of the error without a rule. It never changes which error
  /// ranks first.
  package mutating func locate(with search: PlaceSearch, isFailing: Bool) {
    guard line.quality >= .knownMessage || !analysis.isRequest(line.messageText) else { return }
    places = search.places(of: analysis.complaint(line, among: ranked))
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
