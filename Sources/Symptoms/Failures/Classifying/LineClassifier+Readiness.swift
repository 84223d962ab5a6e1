import Findings
import Rules

extension LineClassifier {
  /// The ready lines of a program that listens only on loopback.
  ///
  /// There are none if any ready line has a wildcard: `Uvicorn running on http://0.0.0.0:8000`.
  func loopbackListeners(_ activity: Activity) -> [ClassifiedLine] {
    let open = ["0.0.0.0", "[::]", "*:", ":::"]
    let ready = activity.readyLines
    // Flask puts a warning below its line about all addresses, which makes that record a suspect.
    let announced = ready + activity.suspects.filter { line in isReady(line.messageText) }
    if announced.contains(where: { line in open.contains(where: line.messageText.contains) }) {
      return []
    }
    return ready.flatMap(lines).filter {
      $0.failureClass == .listensElsewhere && $0.quality >= .knownMessage
    }.map { line in
      var line = line
      // The line is a fault although it has no failure keyword.
      line.score = max(line.score, 3)
      line.recordLevel = .unknown
      return line
    }
  }

  /// The last line that shows the program to be ready.
  func lastReady(of activity: Activity) -> CandidateLine? {
    activity.readyLines.filter { isReady($0.messageText) }.max { $0.last < $1.last }
  }

  func isReady(_ message: String) -> Bool {
    let rules = library.index.messageRules(matching: message)
    let isSidePort = rules.contains { $0.role == .sidePort }
    return rules.contains {
      $0.role == .ready && (products.contains($0.product) || $0.isGeneral && !isSidePort)
    }
  }
}
