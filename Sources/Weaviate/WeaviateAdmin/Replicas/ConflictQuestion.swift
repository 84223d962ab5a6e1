import Basics
import Findings
import WeaviateCopy

/// Shows the conflicts to the user, and collects a decision for each group; `--yes` is none.
struct ConflictQuestion {
  private enum Answer {
    case thisGroup(DeleteConflict.Resolution?)
    case allProposals
  }

  let repair: ClusterRepair
  let backup: ConflictBackup

  private static let maxLines = 30
  private static let maxTries = 5
  private static let doubt =
    "A proposal by majority can be wrong after writes at ONE, if several nodes missed a delete, "
    + "or if clients read the objects under an automatic deletionStrategy"

  /// By key, what to do; a conflict without an entry stays open.
  ///
  /// `hashed` are the `blobHash` properties that the objects have.
  func decisions(for conflicts: [DeleteConflict], hashed: [String]) throws
    -> [String: DeleteConflict.Resolution]
  {
    var decisions: [String: DeleteConflict.Resolution] = backup.marks
    let groups = ConflictGroup.all(in: conflicts.filter { decisions[$0.key] == nil })
    introduce(groups, hashed: hashed)
    var choice: ConflictChoice? = repair.options.conflictChoice
    for (index, group) in groups.enumerated() {
      var resolution: DeleteConflict.Resolution?
      if choice == nil {
        switch try ask(about: group, number: index + 1, of: groups.count) {
        case .thisGroup(let answer): resolution = answer
        case .allProposals: choice = .majority
        case nil: throw refusal(leavingOpen: conflicts)
        }
      }
      if let choice { resolution = choice.resolution(proposed: group.proposal) }
      for conflict in group.conflicts { decisions[conflict.key] = resolution }
    }
    return decisions
  }

  /// The end of a command that leaves these conflicts as they are.
  func refusal(leavingOpen open: [DeleteConflict]) -> RepairError {
    let names: String = open.map(\.partition.collection).distinct().listed(max: 5)
    let hasProposal: Bool = open.contains { $0.proposal.resolution != nil }
    let choices: [ConflictChoice] = hasProposal ? ConflictChoice.allCases : [.keep, .delete]
    let commands: [String] = choices.map { choice in
      let line: String = repair.command("fill --read --yes --conflicts \(choice.rawValue)")
      let effect: String = choice == .majority ? "accept the proposals" : "\(choice.rawValue) all"
      return "`\(line)` to \(effect)"
    }
    let doubt: String = hasProposal ? Self.doubt : "Only you can tell whether they should exist"
    return repair.refusal(
      .missedDeletes,
      "some replicas of \(names) still hold \(Phrase.count(open.count, "object")) that others "
        + "have deleted; copies are saved in \(backup.folder)",
      next: "\(doubt). Run \(commands.joined(separator: ", or ")). To decide one by one, run "
        + "that on a terminal without --conflicts, or first write keep or delete into the first "
        + "column of \(backup.indexPath). Then continue with {repair}")
  }

  private func introduce(_ groups: [ConflictGroup], hashed: [String]) {
    let host: any RepairHost = repair.host
    host.log("some replicas hold objects that others have deleted:")
    for group in groups.prefix(Self.maxLines) { host.log("  \(group.line)") }
    if groups.count > Self.maxLines {
      host.log("  and \(Phrase.count(groups.count - Self.maxLines, "more group"))")
    }
    if !backup.marks.isEmpty {
      host.log("  \(Phrase.count(backup.marks.count, "object")) that you have marked in the index")
    }
    host.log("copies are saved in \(backup.folder), and listed in \(backup.indexPath)")
    let hashes: String = hashed.isEmpty ? "" : " and the blobHash in \(hashed.listed(max: 5))"
    host.log(
      "a deleted object can be restored from its copy, except for its creation time\(hashes); a "
        + "kept one that has to be written again gets a new creation time too")
  }

  /// Nil without a terminal, at the end of its input, or after several mistyped answers.
  private func ask(about group: ConflictGroup, number: Int, of count: Int) throws -> Answer? {
    let prompt: String =
      "Type \"keep\", \"delete\" or \"skip\" for this group, or \"majority\" to accept the "
      + "proposals of this and all further groups: "
    let opening: String =
      number == 1 ? "\(Self.doubt).\nStopped clients stay stopped until you have answered.\n" : ""
    var question: String = "\(opening)[\(number)/\(count)] \(group.line).\n\(prompt)"
    for _ in 0..<Self.maxTries {
      let typed: String? = repair.host.ask(question)
      guard !repair.host.isInterrupted else { throw RepairError.interrupted }
      guard let word = typed?.filter({ !$0.isWhitespace && $0 != "\"" }) else { return nil }
      if let resolution = DeleteConflict.Resolution(rawValue: word) {
        return .thisGroup(resolution)
      }
      if word == "skip" { return .thisGroup(nil) }
      if word == ConflictChoice.majority.rawValue { return .allProposals }
      question = prompt
    }
    return nil
  }
}
