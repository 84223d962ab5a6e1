package import Platform
package import Rendering

/// Where a watch tells what it finds: lines for a person, lines for a program, or a screen.
package protocol WatchDisplay: AnyObject {
  /// Where keys are read; nil where there are none.
  var keys: FileDescriptor? { get }
  /// Whether it shows what containers use of processor and memory.
  var showsLoad: Bool { get }
  /// Whether the moment is to be shown again.
  var isDue: Bool { get }
  /// Whether the user wants to end.
  var isExitRequested: Bool { get }

  func show(_ finding: WatchFinding)
  func show(_ diagnosis: WatchDiagnosis)
  func show(_ change: WatchChange)
  /// Something about the watch itself.
  func note(_ text: String)
  /// The present moment; `lines` gives the last lines of a service.
  func show(_ scene: WatchSnapshot, lines: (String) -> [String])
  /// Takes the keys that were pressed, and whether the report is wanted.
  func readKeys() -> Bool
  func close()
}

extension WatchDisplay {
  package var keys: FileDescriptor? { nil }
  package var showsLoad: Bool { false }
  package var isExitRequested: Bool { false }
  package func readKeys() -> Bool { false }
}
