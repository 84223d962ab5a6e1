import Findings

extension [ServiceTimeline] {
  /// Marks the servers whose clients have failed since their last crash, and have not worked again.
  package mutating func markUnservedClients() {
    for (index, server) in enumerated() {
      guard let container = server.container, container.isRestartedAfterCrash,
        let crash = container.lastCrash?.end
      else { continue }
      let clients = filter { client in client.dependencies.contains(server.name) }
      let outcomes = clients.compactMap { client in client.hasWorked(afterErrorsSince: crash) }
      self[index].hasUnservedClient = !outcomes.isEmpty && !outcomes.contains(true)
    }
  }
}

extension ServiceTimeline {
  /// Nil if it has logged no error since that time.
  fileprivate func hasWorked(afterErrorsSince time: Timestamp) -> Bool? {
    let errors = symptoms.filter { symptom in
      symptom.level >= .error && !symptom.isRoutine && symptom.last.time ?? time > time
    }
    guard let lastError = errors.map(\.last.record).max() else { return nil }
    return log.successes.last?.time ?? time > time
      || WorkHistory(activity).lastWorkLine(after: lastError) != nil
  }

  /// Whether a symptom, or the traceback below it, says that an unnamed peer has closed the connection.
  func isHangUp(_ symptom: Symptom) -> Bool {
    symptoms.contains { other in
      (0...1).contains(other.last.record - symptom.last.record) && other.count == symptom.count
        && other.peers.isEmpty && WorkSign.hangUp.isIn(other.text)
    }
  }
}
