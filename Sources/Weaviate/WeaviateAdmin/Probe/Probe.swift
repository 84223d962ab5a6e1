import Platform
package import Weaviate

/// Writes one test record, watches it arrive on every node, and deletes it.
///
/// Whatever happens after the first byte of the write, the deletion and its proof follow; a run
/// that is killed leaves a record that the next run finds and removes.
package struct Probe: Sendable {
  private let record: ProbeRecord
  private let through: NodeEndpoint
  /// The names of the nodes that are checked.
  private let nodes: [String]
  private let settings: ProbeSettings
  /// How many nodes should hold the record.
  private let replicas: Int
  private let transport: any NodeTransport
  private let isInterrupted: @Sendable () -> Bool

  package init(
    _ record: ProbeRecord, through: NodeEndpoint, nodes: [String], factor: Int,
    settings: ProbeSettings, transport: any NodeTransport,
    isInterrupted: @escaping @Sendable () -> Bool = { false }
  ) {
    self.record = record
    self.through = through
    self.nodes = nodes
    self.settings = settings
    self.transport = transport
    self.isInterrupted = isInterrupted
    replicas = factor
  }

  package func run() -> ProbeReport {
    var report = ProbeReport(
      record: record, level: settings.level, through: through.service, replicas: replicas)
    guard removeLeftOver(&report) else { return report }
    guard !isInterrupted() else {
      report.stopped = "interrupted before anything was written"
      return report
    }
    var written = write()
    // Weaviate returns 422 if the id exists, which happens after a failed check for an old record.
    if written.status == 422, report.leftOver.isEmpty {
      guard removeLeftOver(&report) else { return report }
      if !report.leftOver.isEmpty { written = write() }
    }
    report.write = written
    guard written.status != 0 || written.mayHaveArrived else {
      report.stopped = "nothing was written: \(written.problem)"
      return report
    }
    if report.write?.isSuccess == true { watch(&report) }
    if isInterrupted() { report.stopped = "interrupted, so the record was deleted early" }
    remove(&report)
    if written.status == 0 || written.status >= 500 { recheckDeletion(&report) }
    return report
  }

  private func write() -> HTTPResponse {
    transport.response(to: record.write(through: through.base, settings))
  }

  // MARK: Before

  /// Removes what a killed run left behind; false when the probe must not go on.
  private func removeLeftOver(_ report: inout ProbeReport) -> Bool {
    let responses = read(nodes)
    if let refused = responses.first(where: \.isDenied) {
      report.stopped = "the API refuses reading: \(refused.message)"
      return false
    }
    let holders = zip(nodes, responses).filter { $0.1.status == 200 }
    guard !holders.isEmpty else { return true }
    guard holders.allSatisfy({ record.isOwn($0.1.body) }) else {
      report.stopped =
        "an object has the id of the test record (\(record.id)) but is not one; it was left alone"
      return false
    }
    report.leftOver = holders.map(\.0)
    remove(&report)
    guard report.stillOn.isEmpty else {
      report.stopped = "the record of an earlier run cannot be removed"
      return false
    }
    report.delete = nil
    report.afterDelete = [:]
    return true
  }

  // MARK: Watching

  /// Waits until enough nodes show the record, or the time is over.
  private func watch(_ report: inout ProbeReport) {
    let acknowledged = ContinuousClock.now
    var waiting = nodes
    var pause = 0.02
    while true {
      let sent = (ContinuousClock.now - acknowledged) / .seconds(1)
      let responses = read(waiting)
      let elapsed = (ContinuousClock.now - acknowledged) / .seconds(1)
      for (node, response) in zip(waiting, responses) {
        // A slow answer of one node is no lag of another.
        report.afterWrite[node] = visibility(response, after: sent + response.seconds)
      }
      // Only nodes that return 404 are polled again; an unreachable one would keep failing.
      waiting = waiting.filter { report.afterWrite[$0] == .absent }
      let isDone = waiting.isEmpty || report.shownBy.count >= replicas
      if isDone || elapsed >= settings.wait || isInterrupted() { return }
      Poller.sleep(seconds: pause)
      pause = min(pause * 1.6, 1)
    }
  }

  private func read(_ nodes: [String]) -> [HTTPResponse] {
    transport.send(nodes.map { record.read(from: $0, through: through.base, settings) })
  }

  private func visibility(_ response: HTTPResponse, after seconds: Double) -> ProbeReport.Visibility
  {
    switch response.status {
    case 200: .shown(after: seconds)
    case 404: .absent
    default: .unknown(response.message)
    }
  }

  // MARK: After

  private static let maxDeletions = 4

  /// Deletes until no node that can be queried shows the record.
  ///
  /// The response to the deletion proves nothing: it is 204 with a node stopped, on a split cluster
  /// after ten seconds, and for a record that is not there.
  private func remove(_ report: inout ProbeReport) {
    for attempt in 1...Self.maxDeletions {
      report.delete = transport.response(to: record.delete(through: through.base, settings))
      checkDeletion(&report)
      guard !report.stillOn.isEmpty || report.delete?.isSuccess != true else { return }
      // Without a leader each attempt takes seconds and fails; nothing was written there either.
      if report.stillOn.isEmpty, report.write?.isSuccess != true { return }
      if attempt < Self.maxDeletions { Poller.sleep(seconds: 0.3 * Double(attempt)) }
    }
  }

  private func checkDeletion(_ report: inout ProbeReport) {
    for (node, response) in zip(nodes, read(nodes)) {
      report.afterDelete[node] = visibility(response, after: 0)
    }
  }

  /// Checks again, because a write that failed or timed out may be applied after the deletion.
  private func recheckDeletion(_ report: inout ProbeReport) {
    Poller.sleep(seconds: 1)
    checkDeletion(&report)
    if !report.stillOn.isEmpty { remove(&report) }
  }
}
