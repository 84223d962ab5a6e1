/// A `logtriage cluster` command of a cause file, which `fix --apply` runs without a shell.
package struct ClusterCall: Equatable, Sendable {
  package var verb: String
  package var arguments: [String]

  package init(_ verb: String, _ arguments: [String] = []) {
    self.verb = verb
    self.arguments = arguments
  }

  /// Its words behind `logtriage`.
  package var words: [String] { ["cluster", verb] + arguments }

  /// Its printed form; nil if a word is unsafe in a command.
  package var line: String? { ShellWord.line(["logtriage"] + words) }

  package func adding(_ more: [String]) -> ClusterCall { ClusterCall(verb, arguments + more) }
}

extension Remedy {
  /// Whether `fix --apply` can carry it out as the repair of a cluster, which needs its own consent.
  package var isClusterRepair: Bool {
    cause.hasPrefix("weaviate/")
      && steps.contains { $0.kind != .automatic && $0.clusterCalls != nil }
      && steps.allSatisfy {
        $0.kind == .edit ? !edits.isEmpty : $0.kind != .manual || $0.clusterCalls != nil
      }
  }
}
