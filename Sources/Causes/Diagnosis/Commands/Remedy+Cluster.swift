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
  /// The arguments of its `logtriage cluster` commands; nil if it has others, or none.
  package var clusterCalls: [[String]]? {
    guard isResumable, let shell = command.map(ShellCommands.init), shell.isParsed,
      shell.outputFiles.isEmpty,
      shell.commands.allSatisfy({ $0.starts(with: ["logtriage", "cluster"]) })
    else { return nil }
    return shell.commands.map { Array($0.dropFirst()) }
  }
}
