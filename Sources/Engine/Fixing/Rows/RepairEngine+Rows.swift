import Basics
import Collecting
import Diagnosis
import Docker
import StackModel

/// The part of a repair that notices when an attempt has deleted rows.
extension RepairEngine {
  /// The counts of one server before an attempt; nil if it gave none.
  typealias CountedStore = (store: DataStore, counts: RowCounts?)

  private static let maxNames = 8
  /// The script stops by itself; this only ends a call that hangs.
  private static let callSeconds = Double(4 * DataStore.countingSeconds)

  /// Counts the rows in all databases, since code may name any host.
  func countRows(before remedy: Remedy) -> [CountedStore] {
    let started = remedy.dependencyStep.map { index in remedy.steps[index].operations } ?? []
    return diagnosis.stores(including: started.map(\.service.service))
      .filter { store in store.count != nil }.map { store in (store, counts(in: store)) }
  }

  private func counts(in store: DataStore) -> RowCounts? {
    store.count.flatMap { call in
      site.output(of: call, variables: [:], seconds: Self.callSeconds).flatMap(RowCounts.init)
    }
  }

  /// Compares the rows with those before the attempt, once; false if it must not stay because of a loss.
  ///
  /// Only a person can accept a loss, and nobody is asked about a remedy that has failed anyway.
  func acceptsRows(askingAbout remedy: Remedy?) -> Bool {
    guard !countedStores.isEmpty else { return lostRows.isEmpty }
    var losses: [String] = []
    rowSentences = []
    for (store, before) in countedStores {
      guard let before, let after = counts(in: store) else {
        rowSentences.append("Not checked: whether \(store.service) has lost rows.")
        continue
      }
      let comparison = before.compared(with: after)
      if !comparison.losses.isEmpty {
        losses.append("In \(store.service), \(comparison.losses.listed(max: Self.maxNames)).")
      } else if comparison.uncounted.isEmpty {
        rowSentences.append("No table in \(store.service) has fewer rows than before.")
      }
      rowSentences += ProofResult.sentence(
        "Could not be counted in \(store.service), and may have lost rows", comparison.uncounted)
    }
    countedStores = []
    guard !losses.isEmpty else { return true }
    if let remedy, isLossExpected(losses, after: remedy) {
      rowSentences = ["You accepted a loss of rows."] + losses + rowSentences
      return true
    }
    lostRows = ["Rows were lost after the change."] + losses
    return false
  }

  private func isLossExpected(_ losses: [String], after remedy: Remedy) -> Bool {
    guard user.canAnswer else {
      result.notes.append(
        "Queues and session tables shrink by themselves. To accept such a loss, repeat the repair "
          + "in a terminal, without --yes.")
      return false
    }
    user.show("LOST ROWS", redacted(losses.joined(separator: "\n")))
    user.show("", "Queues and session tables shrink by themselves. If that explains it, answer no.")
    // Whoever agrees to everything, or only presses Enter, takes the safe way.
    let question = remedy.files.isEmpty ? "Is this loss unexpected?" : "Roll the change back?"
    return user.answer(question, byDefault: true) == false && !site.isInterrupted
  }
}

extension FixDiagnosis {
  /// The stores that accept connections, and those among some services that are about to start.
  func stores(including starting: [String] = []) -> [DataStore] {
    containers.compactMap(DataStore.init).distinct(by: \.service).filter { store in
      let isRunning = container(of: store.service)?.state.status == "running"
      return isRunning && listens(store.service) != false || starting.contains(store.service)
    }
  }
}
