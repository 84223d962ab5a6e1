import Basics
import ComposeFile
import Docker
package import Findings
package import StackModel

/// Finds the entry of a service for which the engine refuses to create or start its container.
package struct EngineRefusal {
  private let service: ComposeService
  private let stack: Stack

  package init?(of name: String, in stack: Stack) {
    guard stack.site.hasFiles, let service = stack.service(named: name) else { return nil }
    self.service = service
    self.stack = stack
  }

  /// Nil unless the service has the value that the message names.
  package func mismatch(for message: Evidence) -> FileMismatch? {
    guard let error = StatedError(message) else { return nil }
    return switch error.kind {
    case .mountTarget: relativeMount(error.name)
    case .group: unknownGroup(error.name)
    default: nil
    }
  }

  private func relativeMount(_ target: String) -> FileMismatch? {
    guard
      let mount = service.volumes.first(where: { mount in
        mount.target.first != "/" && mount.target.hasSuffix(target)
      }),
      let text = stack.text(of: mount.origin.file)
    else { return nil }
    let lines = mount.origin.line...mount.origin.line
    let line = text[mount.origin.line]
    guard let blank = line.ranges(of: " /").last, target.contains(" /") else {
      return FileMismatch(
        .setting, "the path of a mount in the container must begin with /",
        at: text.place(lines, marking: mount.target))
    }
    let joined =
      line[..<line[..<blank.lowerBound].trimming(while: ": ".contains).endIndex] + ":/"
      + line[blank.upperBound...]
    return FileMismatch(
      .setting, "the two paths of a mount are separated by a space", at: text.place(lines)
    )
    .corrected(
      "Join them with a colon", by: text.replacing(lines, with: [String(joined)]), needsBuild: false
    )
  }

  private func unknownGroup(_ name: String) -> FileMismatch? {
    guard let item = service.node["group_add"]?.texts.first(where: { item in item.value == name }),
      let text = stack.text(of: item.origin.file)
    else { return nil }
    let lines = text.lines(of: item.origin)
    return FileMismatch(
      .user, "group_add looks \(name) up in the image, which lacks that group",
      at: text.place(lines, marking: name)
    )
    .corrected(
      "Write the number of the host's group in its place, as getent group \(name) shows it",
      needsBuild: false)
  }

  /// The published port that a message calls taken, where no engine says who holds it.
  func takenPort(in message: Evidence) -> FileMismatch? {
    guard
      let port = StartFailure(message.text).values(in: message.text)["port"]?.first.flatMap(
        Int.init),
      let mapping = service.ports.first(where: { mapping in mapping.published == port...port }),
      let text = stack.text(of: mapping.origin.file)
    else { return nil }
    let others = stack.services.filter { other in other.name != service.name }
    let rival = others.firstResult { other in
      other.ports.first { own in
        own.published == mapping.published && own.networkProtocol == mapping.networkProtocol
      }
      .map { own in "\(other.name) publishes too (\(own.origin))" }
    }
    let mismatch = FileMismatch(
      .hostPort,
      "the host port \(port) is taken" + (rival.map { rival in ", which " + rival } ?? ""),
      at: text.place(
        text.lines(of: mapping.origin), marking: "\(port):\(mapping.target.lowerBound)"))
    let mappings = stack.services.flatMap(\.ports)
    guard let free = mappings.freeHostPort(after: port) else { return mismatch }
    let inner = mapping.target.lowerBound
    let edited = text.replacing(
      "\(port):\(inner)", with: "\(free):\(inner)", in: text.lines(of: mapping.origin))
    let way =
      rival == nil
      ? "stop the program that uses it, which docker ps or ss -ltnp shows"
      : "move the other service"
    return mismatch.corrected(
      "Publish another host port", by: edited,
      note: "Clients of \(service.name) then need the new port. To keep \(port), \(way).",
      needsBuild: false)
  }
}
