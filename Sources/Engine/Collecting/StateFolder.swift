/// The folder for what the program keeps between two runs.
package enum StateFolder {
  /// `~/.local/state/logtriage`, or the same below XDG_STATE_HOME; nil without a home folder.
  package static func path(_ environment: [String: String]) -> String? {
    let state = environment["XDG_STATE_HOME"].flatMap { $0.hasPrefix("/") ? $0 : nil }
    return (state ?? environment["HOME"].map { $0 + "/.local/state" }).map { $0 + "/logtriage" }
  }
}
