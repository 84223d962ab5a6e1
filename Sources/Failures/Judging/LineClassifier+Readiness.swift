import Findings

extension LineClassifier {
  /// The lines by which a program serves its own container only, where none says more.
  func onLoopback(_ tally: FailureTally) -> [ClassifiedLine] {
    let open = ["0.0.0.0", "[::]", "*:", ":::"]
    guard !tally.readyLines.contains(where: { line in open.contains(where: line.said.contains) })
    else { return [] }
    return tally.readyLines.flatMap(lines).filter {
      $0.failureClass == .listensElsewhere && $0.ground >= .wording
    }.map { line in
      var line = line
      // It is a fault without any word of one.
      line.score = max(line.score, 3)
      line.loudness = .unknown
      return line
    }
  }

  /// The last record that shows the program to serve.
  func lastReady(of tally: FailureTally) -> CandidateLine? {
    tally.readyLines.filter { line in
      let meanings = knowledge.meanings(in: line.said)
      return meanings.contains { meaning in
        guard case .ready(let product) = meaning else { return false }
        return product.map(products.contains) ?? !meanings.contains(.sidePort)
      }
    }.max { $0.last < $1.last }
  }
}
