import Diagnosis
package import Findings

extension WayBack {
  /// Nil for a path that is unsafe in a command.
  package var command: String? {
    let home: String = script.hasPrefix("~/") ? "~/" : ""
    return ShellWord.quoted(String(script.dropFirst(home.count))).map { "sh \(home)\($0)" }
  }

  /// The last line of a report or a result; it is never wrapped.
  package var line: String? {
    let lead: String =
      isRestoring
      ? "To finish the restore" : "To restore the cluster from its snapshot, without later writes"
    return command.map { "\(lead): \($0)" }
  }
}
