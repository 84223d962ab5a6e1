/// The script that restores a snapshot, while a repair or that restore is unfinished.
package struct WayBack: Codable, Equatable, Sendable {
  /// Its path; in a bundle, `~/` stands for the home folder.
  package var script: String
  /// Whether the script was interrupted, so that the data is half restored.
  package var isRestoring: Bool

  package init(script: String, isRestoring: Bool = false) {
    (self.script, self.isRestoring) = (script, isRestoring)
  }
}
