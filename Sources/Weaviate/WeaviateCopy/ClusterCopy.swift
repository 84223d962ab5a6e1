package import Weaviate

/// Copies what some nodes hold into a cluster, and then compares both sides.
///
/// Nothing is deleted, and what the target wrote later stays. The target's content is the only
/// record of progress, so a copy can be run again, and an object that the target deleted returns.
package struct ClusterCopy: Sendable {
  /// The nodes that are read, without a slash at the end; the newest version of an object wins.
  package var from: [String]
  /// The target nodes; writes go through the first, and all are counted at the end.
  package var to: [String]
  /// Further nodes of the target, through which only their own replicas are read.
  package var peers: [String] = []
  /// Whether it compares all objects on all replicas; off where the replicas are filled afterwards.
  package var completesReplicas = true
  /// The collections to copy; empty for all.
  package var collections: [String] = []
  /// The API key for all servers that are not in `ownBearers`.
  package var bearer: String?
  /// The API keys of single servers, by base URL.
  package var ownBearers: [String: String] = [:]
  /// Seconds for one response.
  package var responseTimeout = 120.0
  /// Orders the versions of sources that are copied in separate runs.
  package var ledger: VersionLedger?
  /// Stops a resumed copy before its first object if too much has vanished since.
  package var deletionDoubt: DeletionDoubt?

  let transport: any NodeTransport
  /// Sleeps, or returns early after a signal.
  let sleep: @Sendable (Double) -> Void
  let isInterrupted: @Sendable () -> Bool

  /// The passes that read every object.
  package enum Pass: Sendable {
    case objects, references, comparison
  }

  /// A progress event.
  package enum Event: Sendable {
    /// `expected` is the number of objects as far as it is known.
    case progress(Pass, collection: String, done: Int, expected: Int)
    /// The reason for a wait.
    case waiting(String)
    /// A side effect, reported before anything is written.
    case notice(collection: String, String)
  }

  package init(
    from: [String], to: [String], transport: any NodeTransport,
    sleep: @escaping @Sendable (Double) -> Void,
    isInterrupted: @escaping @Sendable () -> Bool = { false }
  ) {
    self.from = from
    self.to = to
    self.transport = transport
    self.sleep = sleep
    self.isInterrupted = isInterrupted
  }

  /// Reports what `run` would do, and changes nothing.
  package func plan() -> CopyReport {
    var report = CopyReport(isPlan: true)
    do throws(CopyError) {
      let session = try CopySession(self) { _ in }
      try session.plan()
      report = session.report
      report.isPlan = true
    } catch {
      report.stopped = error.message
    }
    return report
  }

  /// Copies and compares, and reports progress to `notify`.
  package func run(_ notify: @escaping @Sendable (Event) -> Void) -> CopyReport {
    var started: CopySession?
    do throws(CopyError) {
      let session = try CopySession(self, notify)
      started = session
      try session.run()
      return session.report
    } catch {
      var report = started?.report ?? CopyReport()
      report.stopped = error.message
      for index in report.collections.indices where report.collections[index].failure == nil {
        report.collections[index].failure = "not finished"
      }
      return report
    }
  }
}
