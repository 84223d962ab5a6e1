import Basics
import ComposeFile
import Docker
import Intake
import Live
import Platform

/// Finds the container or program that listens on a port of the engine's host.
struct PortHolders {
  let containers: [ListedContainer]
  /// Whether the engine shares the ports of this machine.
  let isLocal: Bool

  private static let anyAddress: Set<Substring> = ["", "0.0.0.0", "::", "[::]"]

  func holder(of mapping: PortMapping) -> Workspace.Holder? {
    guard let port = mapping.published?.lowerBound, mapping.published?.count == 1 else {
      return nil
    }
    let container = containers.first { container in
      container.ports.split(separator: ", ").contains { Self.binds($0, port, mapping) }
    }
    if let container {
      return Workspace.Holder(name: container.name, isContainer: true, project: container.project)
    }
    guard isLocal, mapping.networkProtocol == "tcp", let socket = Self.socket(on: port, mapping)
    else { return nil }
    let name = Self.process(with: socket) ?? "a program on the host (sudo ss -ltnp names it)"
    return Workspace.Holder(name: name, isContainer: false)
  }

  /// Whether an entry of `docker ps`, such as `0.0.0.0:80-81->80-81/tcp`, takes the port.
  private static func binds(_ entry: Substring, _ port: Int, _ mapping: PortMapping) -> Bool {
    let sides = entry.split(separator: "->")
    guard sides.count == 2, sides[1].hasSuffix(mapping.networkProtocol),
      let colon = sides[0].lastIndex(of: ":")
    else { return false }
    let range = sides[0][colon...].dropFirst().split(separator: "-").compactMap { Int($0) }
    return overlaps(sides[0][..<colon], mapping) && range.first ?? .max <= port
      && port <= range.last ?? 0
  }

  private static func overlaps(_ address: Substring, _ mapping: PortMapping) -> Bool {
    let wanted = (mapping.hostAddress ?? "")[...]
    return address == wanted || anyAddress.contains(address) || anyAddress.contains(wanted)
  }

  /// The inode of the listening socket, from the kernel's table.
  private static func socket(on port: Int, _ mapping: PortMapping) -> Substring? {
    let rows = ["tcp", "tcp6"].compactMap { HostFiles.text("/proc/net/\($0)") }.joined().split(
      separator: "\n")
    return rows.lazy.map { $0.split(separator: " ") }.first { row in
      guard row.count > 9, row[3] == "0A" else { return false }
      let local = row[1].split(separator: ":")
      guard local.count == 2, Int(local[1], radix: 16) == port else { return false }
      // The table has the bytes of an IPv4 address in reverse.
      let address = UInt32(local[0], radix: 16).map { value in
        (0..<4).map { "\(value >> (8 * $0) & 0xFF)" }.joined(separator: ".")
      }
      return overlaps((address ?? "::1")[...], mapping)
    }?[9]
  }

  /// `nginx (pid 71)`; nil for a process that this user may not look into.
  private static func process(with socket: Substring) -> String? {
    let ids = ((try? FileSystem.names(in: "/proc", limit: 4096)) ?? []).compactMap { Int($0) }
    let id = ids.sorted().first { id in
      ((try? FileSystem.names(in: "/proc/\(id)/fd", limit: 256)) ?? []).contains {
        FileSystem.target(ofLink: "/proc/\(id)/fd/\($0)") == "socket:[\(socket)]"
      }
    }
    return id.map { "\(HostFiles.text("/proc/\($0)/comm")?.trimmingBlanks ?? "") (pid \($0))" }
  }
}
