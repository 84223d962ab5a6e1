package import Platform
package import Rendering

/// The output of a watch: plain lines, JSON lines or a full screen.
package protocol WatchDisplay: AnyObject {
  /// Where keys are read; nil where there are none.
  var keys: FileDescriptor? { get }
  /// Whether it shows what containers use of processor and memory.
  var showsLoad: Bool { get }
  /// Whether the display needs a refresh.
  var isDue: Bool { get }
  var isExitRequested: Bool { get }

  func show(_ finding: WatchFinding)
  func show(_ diagnosis: WatchDiagnosis)
  func show(_ change: WatchChange)
  /// Shows a status message about the watch itself.
  func note(_ text: String)
  /// Shows the current state; `lines` returns the last lines of a service.
  func show(_ snapshot: WatchSnapshot, lines: (String) -> [String])
  /// Handles key presses; returns whether the user requested a report.
  func readKeys() -> Bool
  func close()
}

extension WatchDisplay {
  package var keys: FileDescriptor? { nil }
  package var showsLoad: Bool { false }
  package var isExitRequested: Bool { false }
  package var isDue: Bool { false }
  package func readKeys() -> Bool { false }
  package func show(_ snapshot: WatchSnapshot, lines: (String) -> [String]) {}
  package func close() {}
}
