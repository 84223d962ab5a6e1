import Basics
package import Diagnosis
package import StackModel

/// Says why a program cannot import a module, and what brings it.
package struct DependencyAdvice {
  /// A place is the line of a manifest that lists the module's package.
  package enum Fault: Equatable {
    case ownModule(folder: String, searchPath: String)
    /// Unless the build or the start installs the manifest, a new line in it changes nothing.
    case notListed(in: String, isInstalled: Bool)
    case notInstalled(manifest: String)
    case forDevelopment(place: String)
    case oldImage(place: String)
    /// The image is newer than the manifest, so the same build would lack the package again.
    case lostInBuild(place: String)
    case oldMount(place: String)
    case otherVersion(OtherVersion)

    package var causeID: String {
      switch self {
      case .ownModule: "app/module-not-on-path"
      case .oldMount: "docker/mount-hides-files"
      default: "app/module-missing"
      }
    }
  }

  /// An installed package that lacks a name which the code uses.
  package struct OtherVersion: Equatable {
    package var lacking: String
    package var installed: String?
    /// The line of the manifest that lists it, and the range there.
    package var place: String?
    package var range: String = ""
    /// The manifest that leaves its version open, the day after its last commit, and the command for that day.
    package var openManifest: String?
    package var date: String?
    package var command: [String] = []

    package init(lacking: String) { self.lacking = lacking }

    fileprivate func step(for module: String) -> Remedy.Step {
      let written = place.map { place in " (\(place) has \(range.isEmpty ? "no version" : range))" }
      let note = written ?? openManifest.map { manifest in " (\(manifest) does not list it)" } ?? ""
      guard let openManifest, let date else {
        return Remedy.Step(
          "Pin a version of \(module) that has it\(note), or update the code that uses it")
      }
      return Remedy.Step(
        "Pin \(module)\(note) and all other packages as they were before \(date), at the last commit of \(openManifest)",
        command: ShellWord.line(command, in: openManifest.folderPrefix))
    }
  }

  package let title: String
  package let remedy: Remedy

  /// What holds the installed packages; an anonymous volume has no source.
  package typealias Mount = (target: String, source: String?)

  package init(
    _ fault: Fault, module: String, mount: Mount?, of name: String,
    in stack: Deployment
  ) {
    var task: String?
    var steps: [Remedy.Step] = []
    switch fault {
    case .ownModule(let folder, let searchPath):
      title = "The program does not find the project's own module \(module)"
      let addition = "to \(searchPath), using its path inside the container"
      task =
        folder.isEmpty
        ? "Add the folder that contains \(module) \(addition)"
        : "\(module) is in ./\(folder). Name that folder in the import, or add it \(addition)"
    case .notListed(let manifest, let isInstalled):
      title = "The package of \(module) is not in \(manifest)"
      let install = isInstalled ? "" : ", and install that file in a Dockerfile of \(name)"
      task = "Add it to \(manifest)\(install)"
    case .notInstalled(let manifest):
      title = "No build installs \(manifest), which asks for \(module)"
      task = "Copy and install \(manifest) in a Dockerfile of \(name)"
    case .forDevelopment(let place):
      title = "The build leaves out \(module), which \(place) lists only for development"
      task = "Move it to the dependencies"
    case .oldImage(let place):
      title = "The image lacks \(module), which \(place) asks for"
    case .lostInBuild(let place):
      title = "The image is newer than \(place), and still lacks \(module)"
      task =
        "Make the Dockerfile install that file for the last stage, and for the user and the interpreter that run the program"
    case .oldMount(let place):
      title = "The mount at \(mount?.target ?? "") lacks \(module), which \(place) asks for"
    case .otherVersion(let other):
      let package =
        other.installed.map { version in "\(module) \(version)" } ?? "version of \(module)"
      title = "The installed \(package) has no \(other.lacking)"
      steps = [other.step(for: module)]
    }
    if let task { steps = [Remedy.Step(task)] }
    var danger: String?
    if let source = mount?.source {
      steps.append(
        Remedy.Step("Install the packages into \(source), which a rebuild does not update"))
    }
    if let mount, mount.source == nil {
      let words = ["up", "-d", "--build", "--no-deps", "--renew-anon-volumes", name]
      let command = stack.compose.isEmpty ? nil : ShellWord.line(stack.compose + words)
      steps.append(Remedy.Step("Build \(name) and renew \(mount.target)", command: command))
      danger = "This replaces all anonymous volumes of \(name). Copy out any data in them first."
    } else {
      // Compose keeps a container whose image has stayed the same.
      let isForced = mount != nil || stack[name]?.isBuilt == false
      let build = stack.operation(.recreate(.built, isForced: isForced), on: name)
      steps.append(Remedy.Step("Build and recreate the service", operations: [build]))
    }
    remedy = Remedy(steps, danger: danger)
  }
}
