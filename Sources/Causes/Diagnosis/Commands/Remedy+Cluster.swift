/// The steps of repairs for Weaviate; the raw value is the word behind `logtriage cluster`.
package enum ClusterVerb: String, CaseIterable, Sendable {
  case wait, verify, up, start, restart, rejoin, readdress, fill, writable, save, load, recover,
    shrink
  case setAside = "set-aside"
  case copyRaft = "copy-raft"
  case repairShards = "repair-shards"
  case repairDisk = "repair-disk"
  case rebuildIndex = "rebuild-index"
  case serveOld = "serve-old"
  case restoreNames = "restore-names"
  case restoreVoters = "restore-voters"
  case copyCredentials = "copy-credentials"

  /// Its name in the steps of cause files, without the braces.
  package var name: String { "cluster:\(rawValue)" }

  /// The name of `up` for steps that change where the data lies, which guards a single node too.
  package static let guardedUpName: String = "cluster:guarded-up"
}

/// A `logtriage cluster` command of a cause file, which `fix --apply` runs without a shell.
package struct ClusterCall: Equatable, Sendable {
  package var verb: ClusterVerb
  package var arguments: [String]

  package init(_ verb: ClusterVerb, _ arguments: [String] = []) {
    self.verb = verb
    self.arguments = arguments
  }

  /// Its words behind `logtriage`.
  package var words: [String] { ["cluster", verb.rawValue] + arguments }

  /// Its printed form; nil if a word is unsafe in a command.
  package var line: String? { ShellWord.line(["logtriage"] + words) }

  package func adding(_ more: [String]) -> ClusterCall { ClusterCall(verb, arguments + more) }
}

extension Remedy.Step {
  /// Whether it only checks that new containers would lose no data.
  package var isDataCheck: Bool {
    clusterCalls?.allSatisfy { call in call.arguments.contains("--check") } ?? false
  }
}

extension Remedy {
  /// Whether it sets the data of nodes aside, to join them to one cluster.
  package var joinsCluster: Bool {
    steps.contains { step in step.clusterCalls?.contains { $0.verb == .setAside } == true }
  }

  /// Whether `fix --apply` can carry it out as the repair of a cluster, which needs its own consent.
  package var isClusterRepair: Bool {
    cause.hasPrefix("weaviate/")
      && steps.contains { $0.kind != .automatic && $0.clusterCalls != nil }
      && steps.allSatisfy {
        $0.kind == .edit ? !edits.isEmpty : $0.kind != .manual || $0.clusterCalls != nil
      }
  }
}
