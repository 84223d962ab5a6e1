package import StackModel
package import Diagnosis

/// The remedy for an error in source code, which only its author can correct.
package struct CodeRemedy {
  private let stack: Deployment
  private let service: String
  private let cause: String

  package init(stack: Deployment, service: String, cause: String) {
    (self.stack, self.service, self.cause) = (stack, service, cause)
  }

  /// The remedy for the user's own code, which is in the image or else mounted.
  ///
  /// `location` is nil where the error may also come from a setting or another service.
  package func remedy(at location: String?, isEdited: Bool, isBuilt: Bool) -> Remedy {
    let action: ContainerOperation.Action = isBuilt ? .recreate(.built) : .restart
    let verb = isBuilt ? "Build and recreate" : "Restart"
    let start = Remedy.Step(
      "\(verb) \(service)" + (isEdited ? ", so that it runs the saved file" : ""),
      operations: [stack.operation(action, on: stack[service] ?? DeployedService(service))])
    let correction =
      location.map { "Correct \($0)" } ?? "Check the values that reach this line, or else the code"
    let steps = isEdited ? [start] : [Remedy.Step(correction), start]
    return Remedy(cause: cause, title: steps[0].action, steps: steps)
  }

  /// The remedy where nothing shows who wrote the code.
  package func remedy(ofUnknownAuthorAt location: String) -> Remedy {
    let action = "Correct \(location) if the code is yours, or else report the error to its authors"
    return Remedy(cause: cause, title: action, steps: [Remedy.Step(action)])
  }
}
