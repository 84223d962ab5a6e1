import Basics

/// All commands, in the order of the overview.
enum CommandRegistry {
  static let commands: [any Command.Type] = general + weaviate + repairs

  private static let general: [any Command.Type] = [
    AnalyzeCommand.self, ViewCommand.self, ErrorsCommand.self, StatsCommand.self,
    FixCommand.self, WatchCommand.self, CollectCommand.self,
    CompareCommand.self, ExplainCommand.self, MCPCommand.self, MemoryCommand.self,
    ComposeCheckCommand.self, ComposeShowCommand.self, ComposeFixCommand.self,
    ScanCommand.self, MergeCommand.self, TemplatesCommand.self, BaselineCommand.self,
    InspectInputCommand.self, RedactCommand.self, EditCommand.self,
    PatternsCheckCommand.self, PatternsListCommand.self, PatternsShowCommand.self,
    PatternsExplainCommand.self, PatternsNewCommand.self, PatternsCountCommand.self,
    PatternsPathCommand.self,
    YAMLCommand.self, SchemaCommand.self, CompletionsCommand.self, InstallDocsCommand.self,
  ]

  /// The commands for people who run Weaviate.
  static let weaviate: [any Command.Type] = [
    ClusterCommand.self, ProbeCommand.self, ClusterCopyCommand.self,
  ]

  /// The steps of repairs for Weaviate.
  static let repairs: [any RepairCommand.Type] = [
    ClusterWaitCommand.self, ClusterVerifyCommand.self, ClusterUpCommand.self,
    ClusterStartCommand.self,
    ClusterRestartCommand.self, ClusterRejoinCommand.self, ClusterReaddressCommand.self,
    ClusterFillCommand.self, ClusterWritableCommand.self, ClusterSaveCommand.self,
    ClusterLoadCommand.self, ClusterSetAsideCommand.self, ClusterRecoverCommand.self,
    ClusterCopyRaftCommand.self, ClusterRepairShardsCommand.self, ClusterRepairDiskCommand.self,
    ClusterRebuildIndexCommand.self, ClusterServeOldCommand.self,
    ClusterRestoreNamesCommand.self, ClusterRestoreVotersCommand.self,
    ClusterCopyCredentialsCommand.self, ClusterShrinkCommand.self,
  ]

  /// The main commands, which `--help` lists.
  static let everyday: [any Command.Type] = [
    AnalyzeCommand.self, ViewCommand.self, ErrorsCommand.self, StatsCommand.self,
    FixCommand.self, WatchCommand.self, CollectCommand.self,
    CompareCommand.self, ExplainCommand.self, ComposeCheckCommand.self, RedactCommand.self,
  ]

  /// The commands beside `analyze` whose paths may be names of containers or compose projects.
  static let takingStacks: [any Command.Type] = [
    BaselineCommand.self, CompareCommand.self, InspectInputCommand.self, ScanCommand.self,
    TemplatesCommand.self,
  ]

  /// The first words of commands, each once.
  static var firstWords: [String] { commands.map { $0.syntax.name[0] }.distinct() }

  /// The commands whose name starts with a word.
  static func group(_ word: String) -> [any Command.Type] {
    commands.filter { $0.syntax.name.first == word }
  }

  /// The subcommands of a command, such as `cluster copy`.
  static func continuations(of syntax: CommandSyntax) -> [CommandSyntax] {
    commands.map { $0.syntax }
      .filter { $0.name.count > syntax.name.count && $0.name.starts(with: syntax.name) }
  }

  /// The command that a line names, the longest name first, and the words that are left.
  static func find(_ words: [String]) -> (command: any Command.Type, rest: [String])? {
    commands.filter { words.starts(with: $0.syntax.name) }
      .max { $0.syntax.name.count < $1.syntax.name.count }
      .map { ($0, Array(words.dropFirst($0.syntax.name.count))) }
  }
}
