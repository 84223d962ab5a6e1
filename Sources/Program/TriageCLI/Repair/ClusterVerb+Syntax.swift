import Diagnosis
import WeaviateAdmin

/// The operands and options of each step of a cluster repair.
extension ClusterVerb {
  var syntax: CommandSyntax {
    CommandSyntax(
      "cluster", rawValue, operands: operands, refused: refused,
      options: ownOptions + OptionGroup.repair)
  }

  private var refused: [String: String] {
    var refused: [String: String] = ClusterArguments.refused
    if self == .fill {
      refused["--conflicts majority"] =
        "most replicas can be wrong; name the nodes that are right with --trust SERVICES"
    }
    return refused
  }

  private var operands: OperandSyntax {
    switch self {
    case .verify, .restart, .readdress, .fill: .none
    case .load, .copyRaft, .copyCredentials, .shrink: .words("SERVICE", 1...1)
    case .start, .setAside, .recover, .serveOld: .words("SERVICE", 1...100)
    case .restoreNames, .restoreVoters: .words("NAME", 1...100)
    case .wait, .up, .rejoin, .writable, .save, .repairShards, .repairDisk, .rebuildIndex:
      .words("SERVICE", 0...100)
    }
  }

  private var ownOptions: [OptionSyntax] {
    switch self {
    case .copyCredentials, .rejoin, .repairDisk, .restart, .restoreNames, .serveOld, .shrink,
      .writable:
      [.confirmation]
    case .copyRaft:
      [
        OptionSyntax(name: "--from", value: .text("SERVICE"), summary: "a node that works"),
        .confirmation,
      ]
    case .fill:
      [
        OptionSyntax(
          name: "--read", summary: "only read the collections whose replicas differ, at ALL"),
        OptionSyntax(
          name: "--trust", value: .text("SERVICES"),
          summary: "the nodes whose replicas are right in a conflict, such as A,B (default: ask)"),
        OptionSyntax(
          name: "--conflicts", value: .choice("CHOICE", ConflictChoice.allCases.map(\.rawValue)),
          summary: "what to do with objects that only some replicas have deleted"),
        OptionSyntax(
          name: "--restore", value: .text("PATH"),
          summary: "only bring back the objects that were saved in this folder or file"),
        .confirmation,
      ]
    case .load:
      [
        OptionSyntax(name: "--into", value: .text("PATH"), summary: "the folder in the container"),
        .confirmation,
      ]
    case .readdress:
      [
        OptionSyntax(name: "--now", summary: "do it immediately, regardless of the logs"),
        .confirmation,
      ]
    case .rebuildIndex:
      [
        OptionSyntax(
          name: "--collection", value: .text("NAME"),
          summary: "only this collection, even if its indexes pass the test", isRepeatable: true),
        .confirmation,
      ]
    case .recover:
      [
        OptionSyntax(name: "--to", value: .text("SERVICE"), summary: "a node that kept its data"),
        OptionSyntax(
          name: "--shared", summary: "nodes stored shards for each other: put those back first"),
        OptionSyntax(name: "--orphans", summary: "rebuild collections that are in no schema"),
        OptionSyntax(
          name: "--into-existing", value: .text("COLLECTION"),
          summary: "copy into it even if it was recreated with other settings", isRepeatable: true
        ),
        OptionSyntax(
          name: "--copy-again", value: .text("COLLECTION"),
          summary: "bring back its objects that vanished after their copy", isRepeatable: true),
        OptionSyntax(
          name: "--keep-deleted", value: .text("COLLECTION"),
          summary: "leave out its objects that vanished after their copy", isRepeatable: true),
        OptionSyntax(
          name: "--port", value: .integer("PORT", 1...65_000),
          summary: "first port of the temporary nodes (default: any)"),
        .confirmation,
      ]
    case .repairShards:
      [
        OptionSyntax(
          name: "--segment", value: .text("PATH"), summary: "a damaged segment file",
          isRepeatable: true),
        OptionSyntax(
          name: "--whole-collection", summary: "move a replica's collection, as 1.37 and later need"
        ),
        OptionSyntax(name: "--lengths", summary: "rename damaged proplengths files"),
        OptionSyntax(
          name: "--collection", value: .text("NAME"),
          summary: "rebuild its indexes on the named node"),
        .confirmation,
      ]
    case .restoreVoters:
      [
        OptionSyntax(name: "--into", value: .file, summary: "the compose file to edit"),
        OptionSyntax(
          name: "--port", value: .integer("PORT", 1...65_000),
          summary: "new services get the ports after this one"),
        .confirmation,
      ]
    case .save:
      [
        OptionSyntax(
          name: "--from-container", summary: "the data is not on a volume; leave the nodes stopped"),
        .confirmation,
      ]
    case .setAside:
      [
        OptionSyntax(
          name: "--leave", value: .text("COLLECTION"),
          summary: "do not copy it back; its files stay", isRepeatable: true),
        OptionSyntax(name: "--no-backup", summary: "take no snapshot of the nodes first"),
        .confirmation,
      ]
    case .start:
      [
        OptionSyntax(
          name: "--first", value: .text("SERVICE"), summary: "the node that the others join"),
        OptionSyntax(name: "--kept", value: .text("SERVICE"), summary: "a node that kept its data"),
        .confirmation,
      ]
    case .up:
      [
        OptionSyntax(name: "--check", summary: "only fail if a new container would lose data"),
        OptionSyntax(name: "--check-others", summary: "the same, for files outside the data path"),
        OptionSyntax(name: "--no-recreate", summary: "only start the stopped nodes, as they are"),
        OptionSyntax(
          name: "--restart", value: .text("A,B"), summary: "restart these nodes, as they are"),
        OptionSyntax(
          name: "--force-recreate", summary: "recreate the named nodes even if unchanged"),
        OptionSyntax(name: "--build", summary: "build the images of the named nodes"),
        OptionSyntax(name: "--pull", summary: "pull the images of the named nodes again"),
        .confirmation,
      ]
    case .verify:
      [
        OptionSyntax(
          name: "--orphans", summary: "keep the repair open if a collection is in no schema"),
        OptionSyntax(
          name: "--lost", value: .text("PART"), summary: "name this known loss in the last line",
          isRepeatable: true),
        OptionSyntax(name: "--no-split", summary: "only check that there is at most one leader"),
        OptionSyntax(
          name: "--names", summary: "only check that each volume fits the name of its node"),
      ]
    case .wait:
      [
        OptionSyntax(name: "--writable", summary: "also wait until no shard is read-only")
      ]
    }
  }
}
