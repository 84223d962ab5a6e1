import ComposeFile
import Findings
import StackModel

/// Maps a published port to the port on which the service listens.
enum PublishedPortEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
    guard fault.isOf(.listensElsewhere, .connectionRefused) else { return nil }
    for service in fault.services {
      let listening = fault.evidence.model.directory.observedPorts(of: service.name)
      let mappings = service.ports.filter { $0.networkProtocol == "tcp" && $0.target.count == 1 }
      let wrong = mappings.map(\.target.lowerBound).filter { !listening.contains($0) }
      let unpublished = listening.subtracting(mappings.map(\.target.lowerBound))
      guard wrong.count == 1, unpublished.count == 1, let right = unpublished.first,
        fault.names(port: wrong[0]),
        let kind = EditKind(
          moving: .publishedPort, of: service.name, from: wrong[0], to: right,
          in: fault.evidence.model)
      else { continue }
      // In `80:80` and in the long form, only one of the numbers is the container's port.
      for line in fault.text.lines(of: service) where line.key == "ports" {
        guard let range = line.ranges(of: "\(wrong[0])").last else { continue }
        let files = fault.text.files(with: [line.replacing([range], with: "\(right)")])
        let after = fault.text.project(with: files)[service: service.name]?.ports ?? []
        guard after.contains(where: { $0.target == right...right }),
          after.map(\.published) == service.ports.map(\.published)
        else { continue }
        return Proposal(
          kind: kind,
          action: "Publish container port \(right) of \(service.name) instead of \(wrong[0])",
          note: "\(service.name) listens on \(right)", files: files)
      }
    }
    return nil
  }
}
