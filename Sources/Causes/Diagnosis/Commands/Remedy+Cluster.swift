/// A `logtriage cluster` command of a cause file, which `fix --apply` runs without a shell.
package struct ClusterCall: Equatable, Sendable {
  package var verb: String
  package var arguments: [String]

  /// Its words behind `logtriage`.
  package var words: [String] { ["cluster", verb] + arguments }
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

extension Remedy.Step {
  /// Its `logtriage cluster` commands; nil if it has others, or none.
  package var clusterCalls: [ClusterCall]? {
    guard isResumable, let shell = command.map(ShellCommands.init), shell.isParsed,
      shell.outputFiles.isEmpty,
      shell.commands.allSatisfy({ $0.starts(with: ["logtriage", "cluster"]) && $0.count > 2 })
    else { return nil }
    return shell.commands.map { ClusterCall(verb: $0[2], arguments: Array($0[3...])) }
  }
}
