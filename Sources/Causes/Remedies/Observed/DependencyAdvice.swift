package import Diagnosis
package import StackModel

/// Says why a program cannot import a module, and what brings it.
package struct DependencyAdvice {
  /// A place is the line of a manifest that lists the module's package.
  package enum Fault: Equatable {
    case ownModule(folder: String)
    case notListed(in: String)
    case notInstalled(manifest: String)
    case forDevelopment(place: String)
    case oldImage(place: String)
    /// An anonymous volume has no source.
    case oldMount(place: String, target: String, source: String?)
    case otherVersion(lacking: String, place: String?, range: String)

    package var causeID: String {
      switch self {
      case .ownModule: "app/module-not-on-path"
      case .oldMount: "docker/mount-hides-files"
      default: "app/module-missing"
      }
    }
  }

  package let title: String
  package let remedy: Remedy

  package init(_ fault: Fault, module: String, of name: String, in stack: Deployment) {
    let service = stack[name] ?? DeployedService(name)
    var build = Remedy.Step(
      "Build and recreate \(service.isNamed ? name : "the service")",
      operations: [stack.operation(.recreate(.built), on: service)])
    var task: String?
    var danger: String?
    switch fault {
    case .ownModule(let folder):
      title = "Python does not find the project's own module \(module)"
      task =
        "Import \(module) by its full name, or add the container's path of ./\(folder) to PYTHONPATH"
    case .notListed(let manifest):
      title = "The package of \(module) is not in \(manifest)"
      task = "Add it to \(manifest)"
    case .notInstalled(let manifest):
      title = "No build installs \(manifest), which lists \(module)"
      task = "Copy and install \(manifest) in a Dockerfile of \(name)"
    case .forDevelopment(let place):
      title = "The build leaves out \(module), which \(place) lists only for development"
      task = "Move it to the dependencies"
    case .oldImage(let place):
      title = "The image lacks \(module), although \(place) lists it"
    case .oldMount(let place, let target, let source):
      title = "The mount at \(target) lacks \(module), although \(place) lists it"
      let renewal = ["up", "-d", "--build", "--no-deps", "--renew-anon-volumes", name]
      if let source {
        task =
          "Install the packages into \(source), or mount a new volume there; a build does not renew it"
      } else {
        build = Remedy.Step(
          "Build \(name) and renew that volume",
          command: stack.compose.isEmpty ? nil : ShellWord.line(stack.compose + renewal))
        danger = "This replaces all anonymous volumes of \(name). Copy out any data in them first."
      }
    case .otherVersion(let member, let place, let range):
      title = "The installed version of \(module) has no \(member)"
      let pinned = place.map { " (\($0) has \(range.isEmpty ? "no version" : range))" } ?? ""
      task = "Pin a version of \(module) that has it\(pinned), or update the code that imports it"
    }
    remedy = Remedy([task.map { Remedy.Step($0) }, build].compactMap { $0 }, danger: danger)
  }
}
