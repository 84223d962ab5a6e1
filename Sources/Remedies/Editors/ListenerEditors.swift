import ComposeFile
import Findings

/// Makes a server that binds the loopback listen on all addresses of its container.
enum BindAddressEditor: Editor {
  static func proposal(for fault: Fault) -> Proposal? {
    guard fault.isOf(.listensElsewhere), fault.isAbout("loopback") else { return nil }
    let servers = Set(fault.values("service"))
    for service in fault.services
    where service.networkMode == nil && (servers.isEmpty || servers.contains(service.name)) {
      let changed = fault.programLines(of: service).compactMap(bindingAllAddresses)
      // Several loopback listeners may include an admin port that is meant to be private.
      guard changed.count == 1 else { continue }
      let isPublic = service.ports.contains { $0.hostAddress?.hasPrefix("127.") != true }
      return Proposal(
        action: "Make \(service.name) listen on 0.0.0.0", note: "only its own container reaches it",
        files: fault.text.files(with: changed),
        danger: isPublic ? "The published port then answers everybody who can reach the host." : nil
      )
    }
    return nil
  }

  /// The line with `0.0.0.0` as its bind address; nil if it has no loopback one.
  ///
  /// The word before the address decides: `HOST: 127.0.0.1` binds, `--db 127.0.0.1:5432` does not.
  private static func bindingAllAddresses(_ line: SettingLine) -> SettingLine? {
    for address in ["127.0.0.1", "localhost"] {
      for range in line.ranges(of: address) {
        let words = line.text[..<range.lowerBound].lowercased()
          .split { !$0.isLetter && !"_-".contains($0) }
          .filter { !["-", "tcp", "http"].contains($0) }
        guard let key = words.last else { continue }
        let isBindOption = ["host", "hostname", "--host", "--hostname", "-b", "--address"].contains(
          key)
        if isBindOption && line.key != nil || key.contains("bind") || key.contains("listen") {
          return line.replacing([range], with: "0.0.0.0")
        }
      }
    }
    return nil
  }
}

/// Maps a published port to the port on which the service listens.
enum PublishedPortEditor: Editor {
  static func proposal(for fault: Fault) -> Proposal? {
    guard fault.isOf(.listensElsewhere, .connectionRefused) else { return nil }
    for service in fault.services {
      let listening = fault.observedPorts(of: service)
      let mappings = service.ports.filter { $0.networkProtocol == "tcp" && $0.target.count == 1 }
      let wrong = mappings.map(\.target.lowerBound).filter { !listening.contains($0) }
      let unpublished = listening.subtracting(mappings.map(\.target.lowerBound))
      guard wrong.count == 1, unpublished.count == 1, let right = unpublished.first,
        fault.names(port: wrong[0])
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
          action: "Publish container port \(right) of \(service.name) instead of \(wrong[0])",
          note: "\(service.name) listens on \(right)", files: files)
      }
    }
    return nil
  }
}
