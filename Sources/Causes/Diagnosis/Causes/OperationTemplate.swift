/// The `operation` of a step in a cause file, with its arguments from `with`.
package struct OperationTemplate: Sendable {
  package enum Name: String, CaseIterable, Sendable {
    case recreate, rebuild, pull, create, start, restart, stop, unpause, run
    case forceRecreate = "force-recreate"
    case changeOwner = "change-owner"
    case changeMode = "change-mode"
    case makeWritable = "make-writable"
    case copyOut = "copy-out"
  }

  package var name: Name
  /// Each is a literal word, or one placeholder.
  package var arguments: [String] = []

  /// Whether the number of arguments fits the operation.
  package var hasValidArguments: Bool {
    switch name {
    case .changeOwner, .changeMode: arguments.count == 2
    case .copyOut: arguments.count == 1
    case .run: !arguments.isEmpty
    default: arguments.isEmpty
    }
  }
}
