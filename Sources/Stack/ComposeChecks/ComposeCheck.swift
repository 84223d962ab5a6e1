package import Findings
package import StackModel

/// A check of a compose project, with one rule or a few related ones.
package protocol ComposeCheck: Sendable {
  /// The faults and risks in a stack; empty if there are none or they cannot be determined.
  func findings(in stack: Stack) -> [Finding]
}
