/// Why a repair command ends without success; `next` says what the user can do.
package enum RepairError: Error, Equatable {
  /// The command does not go on, because it would risk data or could not finish.
  case refused(Refusal, String, next: String)
  /// The command tried something that did not work.
  case failed(String, next: String)
  /// What the command would do if `--yes` were given.
  case notConfirmed(String)
  case interrupted

  /// The advice of `next` with its names filled in.
  ///
  /// `{command}` is the failed command, `{fix}` the one that plans a repair, and `{repair}` all its
  /// remaining steps. For a user who ran `fix --apply`, all three are that one command.
  package static func advice(_ next: String, resumedBy command: String? = nil) -> String {
    let names = [
      ("{command}", "this command"), ("{fix}", "`logtriage fix --apply`"),
      ("{repair}", "the repair"),
    ]
    return names.reduce(next) { text, name in
      text.replacing(name.0, with: command.map { "`\($0)`" } ?? name.1)
    }
  }

  /// A failure of a node or of the engine whose cause the command does not know.
  static func unexpected(_ reason: String) -> Self {
    .failed(reason, next: "Run `logtriage` to see why, and then {command} again")
  }
}

/// The kinds of refusals; `Tests/EndToEnd/cluster/refusals.py` fails unless a test follows the advice of each.
package enum Refusal: String, Sendable {
  // MARK: The stack
  case remoteEngine = "remote-engine"
  case noProject = "no-project"
  case noNodes = "no-nodes"
  case serversApart = "servers-apart"
  case unknownNode = "unknown-node"
  case noContainer = "no-container"
  case keyRefused = "key-refused"
  case nodesNotReady = "nodes-not-ready"
  case nodeSilent = "node-silent"

  // MARK: Stopping and starting
  case imageMissing = "image-missing"
  case imageOlder = "image-older"
  case portTaken = "port-taken"
  case noFreePorts = "no-free-ports"
  case onTmpfs = "on-tmpfs"
  case onNoVolume = "on-no-volume"
  case startUnprotected = "start-unprotected"

  // MARK: Joining a split cluster
  case clusterSplit = "cluster-split"
  case notNeeded = "not-needed"
  case noRoom = "no-room"
  case noSnapshot = "no-snapshot"
  case forgottenFolder = "forgotten-folder"
  case keptNodesDiffer = "kept-nodes-differ"
  case collectionInNoSchema = "collection-in-no-schema"
  case collectionNotCopyable = "collection-not-copyable"
  case nestedPropertyMissing = "nested-property-missing"
  case noOldData = "no-old-data"
  case otherSettings = "other-settings"
  case copiesVanished = "copies-vanished"

  // MARK: An open repair
  case journalUnreadable = "journal-unreadable"
  case repairOpen = "repair-open"
  case notSetAside = "not-set-aside"
  case oldDataNotCopied = "old-data-not-copied"

  // MARK: Archives
  case noArchive = "no-archive"
  case volumeInUse = "volume-in-use"
  case targetOnNoVolume = "target-on-no-volume"

  // MARK: Names and compose files
  case noNodeName = "no-node-name"
  case wrongName = "wrong-name"
  case noFittingName = "no-fitting-name"
  case noVoterVolume = "no-voter-volume"
  case fileUnreadable = "file-unreadable"
  case fileNotEditable = "file-not-editable"

  // MARK: Shards and disks
  case notASegment = "not-a-segment"
  case unknownCollection = "unknown-collection"
  case countsDiffer = "counts-differ"
  case replicasDiffer = "replicas-differ"
  case missedDeletes = "missed-deletes"
  case replicasSilent = "replicas-silent"
  case noRepairInPlace = "no-repair-in-place"
  case rebuildDisabled = "rebuild-disabled"
  case diskFull = "disk-full"
  case noDiskFull = "no-disk-full"
}
