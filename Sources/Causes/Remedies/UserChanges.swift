import Basics
import Diagnosis
import Findings
import StackModel

/// The lines that the user has changed since the stack last worked, each as `FILE:LINE`.
package struct UserChanges {
  /// The services that run to an end.
  package let jobs: Set<String>
  /// The changed services that kept running when they last worked, and so are no jobs.
  package var servers: Set<String> = []
  /// The services that were seen at work with the very files and image that they have now.
  package var unchangedServices: Set<String> = []
  package var lines: Set<String> = []
  /// The place of each change, typing errors too, by its file.
  package var places: [String: Set<String>] = [:]
  /// The lines that a job reads, and those with a new secret or database.
  package var ofJobs: Set<String> = []
  package var ofLogins: Set<String> = []

  package init(jobs: Set<String> = []) { self.jobs = jobs }

  /// Sets the effect of a remedy whose edits come from an editor or a cause file.
  func judge(_ remedy: inout Remedy, for fault: RepairCase, isCorrection: Bool) {
    guard !remedy.edits.isEmpty else { return }
    let replaced = remedy.edits.filter { $0.replacement != nil }
    let places = replaced.map { "\($0.file):\($0.line)" }
    let kind = isCorrection ? fault.mismatch?.kind : nil
    let isLoginSetting = [.user, .password, .sharedSecret, .database].contains(kind)
    // To listen on loopback alone may be meant as protection.
    let undoesEdit = (!isCorrection || kind == .loopbackOnly) && !lines.isDisjoint(with: places)
    let mayLoosen = remedy.changes.contains { change in
      change.path.contains("AUTH")
        || change.value == nil && !remedy.changes.contains { $0.isRespelling(of: change) }
    }
    if undoesEdit || mayLoosen && !isCorrection {
      remedy.effect.raise(to: .reverts)
    }
    if kind == nil && !ofJobs.isDisjoint(with: places)
      || isLoginSetting && !ofLogins.isDisjoint(with: places)
    {
      remedy.effect.raise(to: .irreversible)
      let warning =
        isLoginSetting
        ? "This reverts your new secret or database name. If you intended it, change the server instead."
        : "The job may then repeat work that it has done before."
      remedy.caution = [warning, remedy.caution].compactMap { $0 }.joined(separator: " ")
    }
    if remedy.effect.kinds.contains(.reverts) {
      remedy.effect.removedLines = replaced.count
      remedy.effect.summary = "changes \(remedy.edits.count.counting("line")) of your settings"
    }
    // A port or a login also depends on what the server has opened or stored.
    remedy.effect.isProvenByFiles =
      [.unknownHost, .localhost, .quotes].contains(kind)
      && fault.mismatch?.certainty ?? .doubtful >= .likely && fault.mismatch?.possibilities == nil
  }
}

extension SettingChange {
  /// Whether it sets a removed setting again, under a name that differs only in case or underscores.
  fileprivate func isRespelling(of removal: SettingChange) -> Bool {
    func letters(_ name: String) -> String { name.lowercased().filter { $0 != "_" } }
    return value != nil && service == removal.service && letters(path) == letters(removal.path)
  }
}
