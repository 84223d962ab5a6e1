import Findings
import Rules

extension LineClassifier {
  /// The lines by which a program serves its own container only, where none says more.
  func onLoopback(_ tally: FailureTally) -> [ClassifiedLine] {
    let open = ["0.0.0.0", "[::]", "*:", ":::"]
    guard
      !tally.readyLines.contains(where: { line in open.contains(where: line.messageText.contains) })
    else { return [] }
    return tally.readyLines.flatMap(lines).filter {
      $0.failureClass == .listensElsewhere && $0.quality >= .knownMessage
    }.map { line in
      var line = line
      // It is a fault without any word of one.
      line.score = max(line.score, 3)
      line.recordLevel = .unknown
      return line
    }
  }

  /// The last record that shows the program to serve.
  func lastReady(of tally: FailureTally) -> CandidateLine? {
    tally.readyLines.filter { line in
      let rules = library.index.messageRules(matching: line.messageText)
      let isSidePort = rules.contains { $0.role == .sidePort }
      return rules.contains {
        $0.role == .ready && (products.contains($0.product) || $0.isGeneral && !isSidePort)
      }
    }.max { $0.last < $1.last }
  }
}
