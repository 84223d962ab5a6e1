import Rendering
import ReportModel
package import WeaviateAdmin

/// The text of a copy's report or plan.
package struct CopyPage {
  private let report: CopyReport
  private let copy: ClusterCopy
  private let width: Int
  /// Whether it is the copy after a split, where the cluster may hold later versions.
  private let isRecovery: Bool

  package init(_ report: CopyReport, _ copy: ClusterCopy, width: Int, isRecovery: Bool = false) {
    self.isRecovery = isRecovery
    self.report = report
    self.copy = copy
    self.width = width
  }

  package var text: String {
    var lines = Wrapping.lines(headline, width: width)
    for gap in report.gaps { lines += Wrapping.listItem(gap, indent: 2, width: width) }
    for collection in report.collections {
      // No colon follows the name: `Token: 3` would be redacted as a secret.
      let state = report.isPlan ? plan(collection) : result(collection)
      lines += Wrapping.listItem(
        "\(collection.name) (collection): \(state)", indent: 2, width: width)
      lines += details(collection).flatMap { Wrapping.listItem($0, indent: 4, width: width) }
    }
    if !report.collections.isEmpty { lines += Wrapping.lines(Self.neverCopied, width: width) }
    return lines.map { SanitizedText.line($0) + "\n" }.joined()
  }

  private static let neverCopied =
    "Roles, users, and the creation and update times of objects are not copied."

  private var headline: String {
    let total = report.total
    let counts = "\(total.copied) objects copied, \(total.present) were there already"
    if let stopped = report.stopped {
      return "stopped: \(stopped)"
        + (total.read > 0 ? " (\(counts); the same command goes on from there)" : "")
    }
    if report.isPlan {
      let sources = copy.from.joined(separator: ", ")
      return report.hasWork
        ? "nothing was copied yet: add --yes to copy from \(sources) to \(copy.to[0])"
        : "there is nothing to copy in \(sources)"
    }
    if isRecovery, report.isRecovered, !report.isComplete {
      return "recovered: \(counts); keep before-repair until you have read the notes below"
    }
    return report.isComplete
      ? "all there: \(counts)" : "MISSING: not everything is there; \(counts)"
  }

  private func plan(_ collection: CopyReport.Collection) -> String {
    if let failure = collection.failure { return "cannot be copied: \(failure)" }
    let start = collection.isNew ? "would be made" : "is there, and would get what it lacks"
    return collection.sources.allSatisfy(\.isComplete) ? "\(start); \(counts(collection))" : start
  }

  private func result(_ collection: CopyReport.Collection) -> String {
    let tally = collection.tally
    let written =
      "\(tally.copied) copied, \(tally.present) were there already"
      + (tally.failed > 0 ? ", \(tally.failed) NOT copied" : "")
    guard collection.failure == nil else { return written }
    let different = tally.different > 0 ? "\(tally.different) DIFFER" : "none differs"
    return "\(written); \(tally.compared) compared, \(different); \(counts(collection))"
  }

  /// What each node holds itself.
  private func counts(_ collection: CopyReport.Collection) -> String {
    (collection.sources + collection.targets).map { count in
      "\(count.server) \(count.isComplete ? "holds \(count.total)" : "cannot be counted")"
    }.joined(separator: ", ")
  }

  private func details(_ collection: CopyReport.Collection) -> [String] {
    let tally = collection.tally
    guard !report.isPlan else { return collection.gaps + tally.samples + collection.notes }
    var details = [collection.failure].compactMap { $0 } + collection.gaps + tally.samples
    if tally.kept > 0, !isRecovery {
      details.append(
        "\(tally.kept) objects have other content on the target, written later; if that is the copy "
          + "of another node, name all nodes with --from in one command, and the newest wins")
    }
    if tally.danglingReferences > 0 {
      details.append(
        "\(tally.danglingReferences) references were left out, because the source does not have "
          + "their objects either")
    }
    if tally.droppedVectors > 0 {
      details.append("\(tally.droppedVectors) objects lack a vector whose index was dropped")
    }
    details += collection.unlisted.map {
      "\($0.server) counts \($0.total) objects, but only \(tally.compared) were listed"
    }
    details += collection.lagging.map {
      "\($0.server) lacks \(tally.compared - $0.total) objects; if other nodes have them, its "
        + "replica is behind"
    }
    return details
  }
}
