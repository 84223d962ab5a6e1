package import Findings
import Platform

extension ClockZone {
  private static let maxFileBytes = 1 << 16

  /// The installed zone of a name such as `Europe/Berlin`; `folder` is the value of `TZDIR`.
  package static func named(_ name: String, in folder: String? = nil) -> ClockZone? {
    name.contains("..") ? nil : inFile("\(folder ?? "/usr/share/zoneinfo")/\(name)")
  }

  package static func inFile(_ path: String) -> ClockZone? {
    guard FileSystem.kind(of: path) == .file else { return nil }
    return (try? FileDescriptor(reading: path).contents(limit: maxFileBytes))
      .flatMap(ClockZone.init(file:))
  }
}
