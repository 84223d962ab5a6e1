import Findings
import ReportModel
import WeaviateAdmin
import Rendering
package import WeaviateCopy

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
    for collection in report.collections where !isRecovery || needsAttention(collection) {
      // No colon follows the name: `Token: 3` would be redacted as a secret.
      let state = report.isPlan ? plan(collection) : result(collection)
      lines += Wrapping.listItem(
        "\(collection.name) (collection): \(state)", indent: 2, width: width)
      lines += details(collection).flatMap { Wrapping.listItem($0, indent: 4, width: width) }
    }
    lines += footer.flatMap { Wrapping.lines($0, width: width) }
    return lines.map { SanitizedText.line($0) + "\n" }.joined()
  }

  /// Whether a collection lacks more than the versions that the target has newer ones of.
  private func needsAttention(_ collection: CopyReport.Collection) -> Bool {
    var rest = collection
    if rest.tally.different <= rest.tally.kept { rest.tally.different = 0 }
    return !rest.isComplete
  }

  /// What a user must do before a copy writes.
  package static let pauseWriters: String =
    "Pause all writes to the sources and the target until the copy has ended."
  package static let deletedObjectsReturn: String =
    "An object that was deleted on the target comes back if a source still has it."
  package static let clocksDecide: String =
    "Where versions of an object differ, the servers' clocks decide which one is newer."

  private var footer: [String] {
    guard !report.collections.isEmpty, !isRecovery else { return [] }
    var lines = report.isPlan ? [Self.pauseWriters] : []
    let existing = report.collections.filter { !$0.isNew && $0.failure == nil }
    if existing.contains(where: { report.isPlan || $0.tally.copied > $0.tally.replaced }) {
      lines.append(Self.deletedObjectsReturn)
    }
    return lines + ["Roles, users, and the creation and update times of objects are not copied."]
  }

  /// The replacements among the copied objects, for the end of their count.
  private static func replaced(_ tally: CopyTally) -> String {
    tally.replaced > 0 ? " (\(tally.copied - tally.replaced) new, \(tally.replaced) replaced)" : ""
  }

  private var headline: String {
    let total = report.total
    let counts =
      "\(total.copied) objects copied\(Self.replaced(total)), \(total.present) were there already"
    if let stopped = report.stopped {
      return "stopped: \(stopped)"
        + (total.read > 0 ? " (\(counts); the same command continues from there)" : "")
    }
    if report.isPlan {
      let sources = copy.from.joined(separator: ", ")
      return report.hasWork
        ? "nothing was copied yet: add --yes to copy from \(sources) to \(copy.to[0])"
        : "there is nothing to copy in \(sources)"
    }
    // One round of a recovery does not know whether all is there.
    if isRecovery, report.isRecovered {
      return counts + (total.kept > 0 ? ", \(total.kept) newer ones stay" : "")
        + (total.deleted > 0
          ? ", \(total.deleted) have vanished since and are treated as deleted" : "")
    }
    return report.isComplete
      ? "all there: \(counts)" : "MISSING: not everything is there; \(counts)"
  }

  private func plan(_ collection: CopyReport.Collection) -> String {
    if let failure = collection.failure { return "cannot be copied: \(failure)" }
    var start = collection.isNew ? "would be created" : "is there, and would get what it lacks"
    if let forecast = collection.forecast {
      if forecast.replaced > 0 { start += "; \(forecast.replaced) older objects would be REPLACED" }
      if forecast.kept > 0 { start += "; \(forecast.kept) objects written later would stay" }
    }
    return collection.sources.allSatisfy(\.isComplete) ? "\(start); \(counts(collection))" : start
  }

  private func result(_ collection: CopyReport.Collection) -> String {
    let tally = collection.tally
    let written =
      "\(tally.copied) copied\(Self.replaced(tally)), \(tally.present) were there already"
      + (tally.referring > 0 ? ", the references of \(tally.referring) written" : "")
      + (tally.failed > 0 ? ", \(tally.failed) NOT copied" : "")
    guard collection.failure == nil else { return written }
    let count = tally.different + tally.extraVectors
    let different = count > 0 ? "\(count) DIFFER" : "none differs"
    return "\(written); \(tally.compared) compared, \(different); \(counts(collection))"
  }

  /// What each node holds itself.
  private func counts(_ collection: CopyReport.Collection) -> String {
    (collection.sources + collection.targets).map { count in
      let bound: String = report.isPlan && count.total > 0 ? "up to " : ""
      return
        "\(count.server) \(count.isComplete ? "holds \(bound)\(count.total)" : "cannot be counted")"
    }.joined(separator: ", ")
  }

  private func details(_ collection: CopyReport.Collection) -> [String] {
    let tally = collection.tally
    guard !report.isPlan else {
      return collection.gaps + tally.samples + collection.notes + collection.remarks
    }
    var details = [collection.failure].compactMap { $0 } + collection.gaps + tally.samples
    if tally.kept > 0, !isRecovery {
      details.append(
        "\(tally.kept) objects have other content on the target, written later, and stay; if an "
          + "earlier copy from another node wrote them, name all nodes with --from in one command")
    }
    if tally.updated > 0 {
      details.append("\(tally.updated) changes of a source during the copy were written too")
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
      "\($0.server) holds \($0.total) objects, but only \($0.total - $0.unlisted) were listed"
    }
    details += collection.lagging.map {
      "\($0.server) holds \(tally.compared - tally.absent - $0.total) objects fewer than the "
        + "comparison found on the target"
    }
    return details + (isRecovery ? [] : collection.remarks)
  }
}
