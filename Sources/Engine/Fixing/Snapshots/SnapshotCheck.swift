/// What the script of a snapshot says about its parts before it is taken.
package struct SnapshotCheck {
  enum Answer: Equatable {
    case empty
    /// Nil if measuring took too long.
    case kilobytes(Int?)
    /// Why a restore could not replace it.
    case obstacle(String)
  }

  private var answers: [Int: Answer] = [:]
  private let failure: String?

  /// Reads the lines of the script's command `check`.
  package init(_ output: String, failure: String? = nil) {
    self.failure = failure
    for line in output.split(separator: "\n") {
      let fields = line.split(separator: "\t", maxSplits: 2).map(String.init)
      guard fields.count > 1, let number = Int(fields[0]) else { continue }
      answers[number] =
        fields.count > 2
        ? .obstacle(fields[2])
        : fields[1] == "empty" ? .empty : .kilobytes(UInt32(fields[1]).map(Int.init))
    }
  }

  func answer(forPartAt index: Int) -> Answer {
    answers[index + 1]
      ?? .obstacle("it cannot be examined: \(failure ?? "the engine gave no answer")")
  }
}
