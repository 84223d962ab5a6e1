import Basics
import ComposeFile
import Diagnosis
import Findings
package import Intake
import Redaction
import Remedies
import StackModel

/// Turns the suspected changes of one incident into trials, each with its effect.
struct Reverts {
  typealias Suspect = SuspectedChanges.Suspect

  let stack: ObservedStack
  let error: IncidentError

  /// So many changes are reverted alone, and so many of them in pairs.
  private static let maxTried = (alone: 4, inPairs: 3)

  /// What speaks against reverting a change, in any of the services that have it.
  func hold(of suspect: Suspect) -> Difference.RevertObstacle? {
    let change = suspect.change
    let same = stack.difference.changes.filter { $0.shown.place == change.shown.place }
    let services = Set(same.map(\.shown.service))
    if !stack.jobs.isDisjoint(with: services) { return .job }
    let failing = stack.incidents.flatMap { [$0.root] + $0.affected }
    if change.isHidden, !suspect.isMistake, error.failureClass == .wrongCredentials,
      services.isDisjoint(with: failing)
        || services.allSatisfy({ stack.model.dependencies(of: $0).isEmpty }),
      failing.contains(where: { !stack.model.dependencies(of: $0).isDisjoint(with: services) })
    {
      return .adoptedPassword
    }
    // A protection that keeps its own service from running protects nothing.
    if change.addsProtection, !suspect.isMistake, services.allSatisfy(isRunning) {
      return .protection
    }
    // A misspelt name that the program refuses has led to no data.
    let isSlip = change.undo.map { Spelling.isTypingError($0.present, for: $0.former) } == true
    let isRefused =
      (isSlip || change.mistake == .syntax) && suspect.isMistake && suspect.link == .named
    let own = same.compactMap(\.hold).first { $0 != .otherData || !isRefused }
    return own ?? (stack.clusterNodes.isDisjoint(with: services) ? nil : .clusterNode)
  }

  private func isRunning(_ service: String) -> Bool {
    !stack.incidents.contains { incident in incident.root == service && incident.kind == .down }
  }

  /// The trials, the smallest first: the named line of a block, single changes, pairs, then all.
  func trials(of suspects: [Suspect]) -> [Reversal] {
    var free = suspects.filter(canBeReverted)
    // That the likeliest change cannot be reverted is no reason to revert a working service.
    if let first = suspects.first, !canBeReverted(first) {
      free.removeAll { suspect in
        (suspect.isCoincidence || suspect.isInUninvolvedServer)
          && suspect.change.shown.service != first.change.shown.service
      }
    }
    // Additions in several places are one piece of setting up, and the error points to none of them.
    let additions = suspects.filter { $0.change.isAddition && $0.link == .circumstance }
    let isSetup = additions.count >= ChangePolicy.minAdditionsOfSetup
    if isSetup { free.removeAll { $0.link == .circumstance && !$0.isMistake } }
    let paired = free.indices.prefix(Self.maxTried.inPairs)
    let pairs: [[Int]] = paired.flatMap { second in (0..<second).map { [$0, second] } }
    let sets: [[Int]] =
      free.indices.prefix(Self.maxTried.alone).map { [$0] } + pairs + [Array(free.indices)]
    let lines: [[Suspect]] = free.prefix(1).compactMap(narrowed).map { [$0] }
    let whole: [[Suspect]] = sets.distinct().map { set in set.map { free[$0] } }
    return (lines + whole).filter { !$0.isEmpty }.compactMap(reversal)
  }

  /// A bundle lacks the former text of a line with a secret.
  private func canBeReverted(_ suspect: Suspect) -> Bool {
    hold(of: suspect) == nil && reversal(of: [suspect]) != nil
  }

  /// The one line to correct or remove in added lines, by the place that the error names.
  private func narrowed(_ suspect: Suspect) -> Suspect? {
    guard let undo = suspect.change.undo, undo.former.isEmpty, let named = suspect.line,
      let file = stack.evidence.editableFile(suspect.change.shown.name)
    else { return nil }
    let lines = Difference.lines(of: String(decoding: file, as: UTF8.self))
    let added = suspect.change.shown.lines.map(\.number).filter { $0 > 0 && $0 <= lines.count }
    func replacing(_ number: Int, by text: String) -> Suspect {
      var part = suspect
      part.change.undo = .init(start: number - 1, present: lines[number - 1], former: text)
      part.change.shown.lines.removeAll { $0.number != number }
      part.isMistake = !text.isEmpty
      return part
    }
    if let (number, text) = SemicolonEditor.correction(of: lines, named), added.contains(number) {
      return replacing(number, by: text)
    }
    // An error of the kernel or of a resource has a word of the line without rejecting that line.
    guard added.count > 1, added.contains(named),
      error.failureClass.map({ $0.commonlyFollowsAnEdit || $0.mayLieInSource }) ?? true
    else { return nil }
    let line = lines[named - 1].trimmingBlanks
    let isWhole = line.count { "{[(".contains($0) } == line.count { "}])".contains($0) }
    return isWhole && !line.hasSuffix(":") ? replacing(named, by: "") : nil
  }

  private func reversal(of suspects: [Suspect]) -> Reversal? {
    let changes = suspects.map(\.change)
    var files: [String: [UInt8]] = [:]
    // From the end, so that the lines above keep their numbers.
    for change in changes.sorted(by: { $0.undo?.start ?? 0 > $1.undo?.start ?? 0 }) {
      let path = change.shown.name
      guard let undo = change.undo, ProjectPath.joined("", path) == path,
        stack.workspace?.isLive == true || !Placeholder.occurs(in: undo.former),
        let edited = (files[path] ?? stack.evidence.editableFile(path)).flatMap(undo.applied)
      else { return nil }
      files[path] = edited
    }
    var effect = suspects.allSatisfy(\.isMistake) ? RemedyEffect() : Self.effect(reverting: changes)
    effect.isNamedByError = suspects.allSatisfy { $0.link == .named }
    var reversal = Reversal(
      places: changes.map(\.shown.place), files: files,
      isHidden: changes.contains(where: \.isHidden), effect: effect)
    reversal.removesAddition = changes.allSatisfy(\.isAddition)
    return reversal
  }

  private static func effect(reverting changes: [Difference.Change]) -> RemedyEffect {
    func part(isAdded: Bool) -> (count: Int, names: String) {
      let texts = changes.compactMap { isAdded ? $0.undo?.present : $0.undo?.former }
      let names = changes.flatMap(\.shown.lines).filter { $0.isAdded == isAdded }
        .compactMap(\.setting).distinct()
      return (
        texts.flatMap { $0.split(whereSeparator: \.isNewline) }.count,
        names.isEmpty ? "" : " (\(names.listed(max: 6)))"
      )
    }
    func phrase(_ verb: String, _ part: (count: Int, names: String)) -> [String] {
      part.count == 0 ? [] : ["\(verb) \(part.count.counting("line"))\(part.names)"]
    }
    let (removed, restored) = (part(isAdded: true), part(isAdded: false))
    let phrases =
      removed == restored
      ? phrase("restores the former text of", removed)
      : phrase("removes", removed) + phrase("restores", restored)
    var effect = RemedyEffect(.reverts)
    (effect.removedLines, effect.restoredLines) = (removed.count, restored.count)
    effect.summary = phrases.joined(separator: " and ")
    return effect
  }
}

extension Difference.Change {
  /// Whether it adds lines, or words to a line.
  var isAddition: Bool {
    func wordCount(_ text: String) -> Int { text.split { !$0.isAlphanumeric(or: "_-.") }.count }
    return undo.map { wordCount($0.present) > wordCount($0.former) }
      ?? shown.lines.allSatisfy(\.isAdded)
  }
}

extension ObservedStack {
  package var difference: Difference { workspace?.difference ?? Difference() }
  var jobs: Set<String> { difference.jobs(in: model) }
}
