import Findings
import Health
import Rules

extension LineClassifier {
  /// The ready lines of a program that listens only on loopback.
  func loopbackListeners(_ activity: Activity) -> [ClassifiedLine] {
    guard !listensOnAllAddresses(activity) else { return [] }
    return activity.readyLines.flatMap(lines).filter {
      $0.failureClass == .listensElsewhere && $0.quality >= .knownMessage
    }.map { line in
      var line = line
      // The line is a fault although it has no failure keyword.
      line.score = max(line.score, 3)
      line.recordLevel = .unknown
      return line
    }
  }

  /// The lines of some records, without the loopback address that a server lists among its others.
  func suspectLines(of records: [CandidateLine], in activity: Activity) -> [ClassifiedLine] {
    records.flatMap(lines(of:)).filter { line in
      line.failureClass != .listensElsewhere || !isReady(line.messageText)
        || !listensOnAllAddresses(activity)
    }
  }

  /// Whether a ready line has a wildcard: `Uvicorn running on http://0.0.0.0:8000`.
  private func listensOnAllAddresses(_ activity: Activity) -> Bool {
    let open = ["0.0.0.0", "[::]", "*:", ":::"]
    // Flask puts a warning below its line about all addresses, which makes that record a suspect.
    let ready = activity.readyLines + activity.suspects.filter { line in isReady(line.messageText) }
    return ready.contains { line in open.contains(where: line.messageText.contains) }
  }

  /// The last line that shows the program to be ready.
  func lastReady(of activity: Activity) -> CandidateLine? {
    activity.readyLines.filter { isReady($0.messageText) }.max { $0.last < $1.last }
  }

  func isReady(_ message: String) -> Bool {
    let rules = library.index.messageRules(matching: message)
    let isSidePort = rules.contains { $0.role == .sidePort }
    return rules.contains { rule in
      guard rule.role == .ready else { return false }
      return products.contains(rule.product)
        || rule.isGeneral && !isSidePort && !isAboutOtherServer(message)
    }
  }

  /// Whether a line says that another program is ready: `PostgreSQL is ready!` in a start script.
  private func isAboutOtherServer(_ message: String) -> Bool {
    guard let verb = message.firstRange(of: " is ")?.lowerBound,
      let subject = message[..<verb].split(separator: " ").last?.lowercased(),
      WorkSign.backingServer.isIn(subject)
    else { return false }
    return !products.contains { product in
      subject.hasPrefix(product) || product.hasPrefix(subject)
    }
  }
}
