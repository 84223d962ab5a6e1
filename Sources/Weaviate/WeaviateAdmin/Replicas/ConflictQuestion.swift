import Basics
import Findings
import WeaviateCopy

/// Shows the facts of all conflicts, and asks once which replicas are right; `--yes` is no answer.
struct ConflictQuestion {
  let repair: ClusterRepair
  let backup: ConflictBackup
  let outages: NodeOutages

  private static let maxGroups = 5
  private static let maxTries = 5
  private static let doubt = "A write at ONE may exist only on another node"

  /// By key, what to do; a conflict without an entry stays open.
  func decisions(hasCentroid: Bool) throws -> [String: Conflict.Decision] {
    var decisions: [String: Conflict.Decision] = [:]
    for conflict in backup.conflicts {
      decisions[conflict.key] = backup.marks[conflict.key].flatMap(conflict.decision)
    }
    let rest: [Conflict] = backup.conflicts.filter { decisions[$0.key] == nil }
    introduce(rest, hasCentroid: hasCentroid)
    var answer: ConflictAnswer = repair.options.answer
    if answer.isEmpty, !rest.isEmpty { answer = try ask(about: rest) }
    for conflict in rest { decisions[conflict.key] = conflict.decision(by: answer) }
    return decisions
  }

  /// The end of a command that leaves these conflicts as they are.
  func refusal(leavingOpen open: [Conflict]) -> RepairError {
    func run(_ option: String, _ value: String) -> String {
      "`\(repair.command("fill --read --yes", [option, value]))`"
    }
    let names: String = open.map(\.partition.collection).distinct().listed(max: 5)
    let stayed = ConflictAnswer(trusted: outages.stayedUp)
    var next: String =
      open.contains { $0.decision(by: stayed) != nil }
      ? "To trust the nodes that stayed up, run "
        + "\(run("--trust", stayed.trusted.joined(separator: ","))). \(Self.doubt)"
      : "Run \(run("--trust", "SERVICES")) with nodes that missed no write, and that agree. "
        + Self.doubt
    let hasDeletes: Bool = open.contains { !$0.states.deletes.isEmpty }
    if hasDeletes {
      next +=
        ". Objects that a replica has deleted can also be kept with \(run("--conflicts", "keep")), "
        + "or deleted with \(run("--conflicts", "delete"))"
    }
    return repair.refusal(
      hasDeletes ? .missedDeletes : .replicasDiffer,
      "the replicas of \(names) still disagree about \(Phrase.count(open.count, "object")); all "
        + "versions are saved in \(backup.folder.path)",
      next: "\(next). To decide one by one, first write a node, keep or delete into the first "
        + "column of \(backup.folder.indexPath). Then continue with {repair}")
  }

  private func introduce(_ conflicts: [Conflict], hasCentroid: Bool) {
    let host: any RepairHost = repair.host
    host.log("the replicas disagree about \(Phrase.count(backup.conflicts.count, "object")):")
    for outage in outages.phrases { host.log("  \(outage)") }
    let groups: [[Conflict]] = Dictionary(grouping: conflicts) { conflict in
      [conflict.partition.displayName] + conflict.states.facts.map(\.phrase)
    }.values.sorted { ($1.count, $0[0].key) < ($0.count, $1[0].key) }
    for line in groups.prefix(Self.maxGroups).flatMap(Self.lines) { host.log("  \(line)") }
    if groups.count > Self.maxGroups {
      host.log("  and \(Phrase.count(groups.count - Self.maxGroups, "more group"))")
    }
    if case let marked = backup.conflicts.count - conflicts.count, marked > 0 {
      host.log("  \(Phrase.count(marked, "object")) that you have marked in the index")
    }
    host.log(
      "all versions are saved in \(backup.folder.path), and listed in \(backup.folder.indexPath)")
    host.log(
      "a kept object gets a new creation time if a replica lacks it"
        + (hasCentroid ? ", and its centroid is always computed anew" : ""))
  }

  /// What each replica has of some objects that all have the same facts.
  private static func lines(of group: [Conflict]) -> [String] {
    let (partition, example) = (group[0].partition, group[0].states)
    let objects: String = Phrase.count(group.count, "object")
    return ["\(partition.displayName): \(objects), such as \(example.id)"]
      + example.facts.map { service, phrase in
        let times = group.compactMap { $0.states.writes[service] }.map(Timestamp.init(ofVersion:))
        let period: String? = Phrase.period(times.min(), times.max())
        return "  \(phrase)" + (period.map { ", written \($0)" } ?? "")
      }
  }

  /// The answer is empty without a terminal, at the end of its input, or after several mistakes.
  private func ask(about conflicts: [Conflict]) throws -> ConflictAnswer {
    let stayed: String = outages.stayedUp.joined(separator: ",")
    let choices: String =
      conflicts.contains { !$0.states.deletes.isEmpty }
      ? "\"keep\" or \"delete\" for the objects that a replica has deleted, " : ""
    let prompt: String = "Type the nodes to trust, \(choices)or \"skip\": "
    var question: String =
      "Nothing in the replicas tells which is right. "
      + (stayed.isEmpty ? "" : "These nodes stayed up: \(stayed). \(Self.doubt). ")
      + "Stopped clients stay stopped until you have answered.\n\(prompt)"
    for _ in 0..<Self.maxTries {
      let typed: String? = repair.host.ask(question)
      guard !repair.host.isInterrupted else { throw RepairError.interrupted }
      guard let typed, typed.filter(\.isLetter) != "skip" else { break }
      if let answer = ConflictAnswer(typed, services: repair.nodes.services) { return answer }
      question = prompt
    }
    return ConflictAnswer()
  }
}
