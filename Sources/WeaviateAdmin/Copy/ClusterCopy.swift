package import Weaviate

/// Copies what some nodes hold into a cluster, and then compares both sides.
///
/// Nothing is deleted, and what the target wrote later stays. The target's content is the only
/// record of progress, so a copy can be run again at any time.
package struct ClusterCopy: Sendable {
  /// The nodes that are read, without a slash at the end; the newest version of an object wins.
  package var from: [String]
  /// Nodes of the cluster: the first is written through, all are asked what they hold in the end.
  package var to: [String]
  /// The collections to copy; empty for all.
  package var collections: [String] = []
  /// The API key for all servers that are not in `ownBearers`.
  package var bearer: String?
  /// The API keys of single servers, by base URL.
  package var ownBearers: [String: String] = [:]
  /// Seconds for one answer.
  package var responseTimeout = 120.0
  /// Seconds that a server may be away before the copy ends.
  package var outageTime = 180.0

  private let transport: any NodeTransport
  private let rest: @Sendable (Double) -> Void
  private let isInterrupted: @Sendable () -> Bool

  /// The passes that read every object.
  package enum Pass: Sendable {
    case objects, references, comparison
  }

  /// What is told while it runs.
  package enum News: Sendable {
    /// `expected` is the number of objects as far as it is known.
    case progress(Pass, collection: String, done: Int, expected: Int)
    /// Why nothing moves.
    case waiting(String)
    /// A side effect, told before anything is written.
    case notice(collection: String, String)
  }

  package init(
    from: [String], to: [String], transport: any NodeTransport,
    rest: @escaping @Sendable (Double) -> Void,
    isInterrupted: @escaping @Sendable () -> Bool = { false }
  ) {
    self.from = from
    self.to = to
    self.transport = transport
    self.rest = rest
    self.isInterrupted = isInterrupted
  }

  /// Tells what `run` would do; nothing is changed.
  package func plan() -> CopyReport {
    var report = CopyReport(isPlan: true)
    do throws(CopyStop) {
      let session = try session { _ in }
      try session.plan()
      report = session.report
      report.isPlan = true
    } catch {
      report.stopped = error.words
    }
    return report
  }

  /// Copies and compares; `tell` hears how far it is.
  package func run(_ tell: @escaping @Sendable (News) -> Void) -> CopyReport {
    var started: CopySession?
    do throws(CopyStop) {
      let session = try session(tell)
      started = session
      try session.run(tell)
      return session.report
    } catch {
      var report = started?.report ?? CopyReport()
      report.stopped = error.words
      for index in report.collections.indices where report.collections[index].refusal == nil {
        report.collections[index].refusal = "not finished"
      }
      return report
    }
  }

  private func session(_ tell: @escaping @Sendable (News) -> Void) throws(CopyStop) -> CopySession {
    let timeouts = CopyServer.Timeouts(
      answer: responseTimeout, outage: outageTime, rest: rest, isInterrupted: isInterrupted,
      tell: { tell(.waiting($0)) })
    func server(_ base: String) -> CopyServer {
      CopyServer(
        base: base, bearer: ownBearers[base] ?? bearer, transport: transport, timeouts: timeouts
      ).withoutUselessKey()
    }
    return try CopySession(
      sources: from.map(server), nodes: to.map(server), collections: collections)
  }
}
