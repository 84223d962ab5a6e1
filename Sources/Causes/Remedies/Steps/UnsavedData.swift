import StackModel
import Basics
import Diagnosis
import Findings

/// Adds backup steps before a container is recreated whose data is on no volume.
struct UnsavedData {
  private let locations: [(service: DeployedService, folder: DataLoss.Folder)]
  private let stack: Deployment

  init(_ stack: Deployment) {
    self.stack = stack
    locations = stack.services.compactMap { service in
      service.dataLoss.inContainer.map { folder in (service, folder) }
    }
  }

  /// Inserts a step that copies the data out and mounts it, before the first recreation.
  ///
  /// A remedy that moves the data to its volume itself stays as it is.
  func saved(_ steps: [Remedy.Step], _ changes: inout [SettingChange]) -> [Remedy.Step] {
    let calls: [ClusterCall] = steps.flatMap { $0.clusterCalls ?? [] }
    let setsPath: Bool = changes.contains { $0.path == "environment.PERSISTENCE_DATA_PATH" }
    let isGuarded: Bool = calls.contains { call in
      call.arguments.contains("--from-container") || setsPath && call.verb == .up
    }
    guard !isGuarded else { return steps }
    let lost = locations.filter { location in
      !location.folder.fixes.contains(where: changes.contains)
        && steps.contains { Self.recreates($0, location.service) }
    }
    guard
      let first = steps.firstIndex(where: { step in
        lost.contains { Self.recreates(step, $0.service) }
      })
    else { return steps }
    let stopped = steps[..<first].flatMap(\.operations).filter { $0.action == .stop }
    var step = Remedy.Step(
      "",
      why: "The data is not on a volume. What is written after this step is not in the copy, "
        + "so let nothing write until the next steps are done.")
    var commands: [String] = []
    var folders: [String] = []
    for location in lost {
      let (name, path) = (location.service.service, location.folder.path)
      let isStopped = stopped.contains { $0.service.service == name }
      let copy = stack.operation(
        .copyOut(path: path, archive: "\(name)-data.tar"), on: location.service)
      guard let folder = ShellWord.quoted("\(name)-data"),
        let command = command(for: copy, into: folder, isStopped: isStopped)
      else { continue }
      changes.append(
        SettingChange(
          service: name, path: "volumes.\(path)", value: "./\(name)-data:\(path)")
      )
      step.operations.append(copy)
      commands.append(command)
      folders.append(folder)
    }
    guard !commands.isEmpty else { return steps }
    let names = step.operations.map(\.service.service).joined(separator: ", ")
    step.task =
      "Copy the data of \(names) to a folder, because recreating the container would delete it, "
      + "and mount that folder"
    step.diff = .below
    step.command = commands.joined(separator: "\n")
    step.verify =
      "ls \(folders.joined(separator: " "))   # expected: each folder lists the copied files"
    return steps[..<first] + [step] + steps[first...]
  }

  /// The commands that copy the data while the service is stopped, and unpack the compared copy.
  private func command(for copy: ContainerOperation, into folder: String, isStopped: Bool)
    -> String?
  {
    func text(_ action: ContainerOperation.Action) -> String? {
      ContainerOperation.command(of: [stack.operation(action, on: copy.service)])
    }
    guard let save = text(copy.action), let stop = text(.stop), let start = text(.start) else {
      return nil
    }
    let unpack = """
      [ ! -e \(folder) ] || mv \(folder) \(folder).$(date +%s)
      mkdir \(folder) && tar -xpf \(folder).tar --numeric-owner -C \(folder) || false
      """
    // Running nodes are started again: later steps may query them, or replace one at a time.
    return isStopped
      ? "\(save)\n\(unpack)"
      : "\(stop)\n{ \(save); } || { \(start); false; }\n\(start)\n\(unpack)"
  }

  /// Whether a step may create the service again, or looks for its data in another container.
  private static func recreates(_ step: Remedy.Step, _ service: DeployedService) -> Bool {
    step.operations.contains { operation in
      operation.service.service == service.service
        && (operation.recreates || [.update, .useVolumes].contains(operation.action))
    }
  }
}
