package import Basics
package import ComposeFile

/// The folder of a project on this machine, whose sources an analysis may search.
///
/// Only this process makes one, so no bundle can name a folder to read.
package struct LocalProject: Sendable {
  /// The absolute path without links.
  package let folder: String
  /// Whether no service is known to have written the logs; the error may still fit the sources.
  package var isInDoubt: Bool = false
  /// The fact of the logs that does not fit the project, if there is one.
  package var contradiction: String?
  /// A folder above, where the builds take their sources from outside of the project's folder.
  package var sourceRoot: String?
  /// The compose project where the evidence lacks it; with a source root, its paths begin there.
  @Indirect package var compose: ComposeProject?

  package init(folder: String) { self.folder = folder }
}
