import Basics
import ReportModel

/// The settings that differ between two bundles.
enum SettingChanges {
  /// Settings of the compose files where both have one, and of running containers where both have
  /// `docker inspect`; what both show in the same way is listed once.
  static func between(
    _ before: ComparedRun, _ after: ComparedRun
  ) -> [ReportComparison.Setting] {
    let written = changes(before.composeSettings, after.composeSettings, isRunning: false)
    let known = Set(written.map { "\($0.service)\u{0}\($0.path)" })
    let running = changes(before.runningSettings, after.runningSettings, isRunning: true)
      .filter { !known.contains("\($0.service)\u{0}\($0.path)") }
    return written + running
  }

  /// The diff of each file that differs; none if one bundle was saved without its files.
  static func files(_ old: [String: String], _ new: [String: String]) -> [(
    path: String, diff: String
  )] {
    guard !old.isEmpty, !new.isEmpty else { return [] }
    return Set(old.keys).union(new.keys).sorted().filter { old[$0] != new[$0] }.map { path in
      let (before, after) = (Array((old[path] ?? "").utf8), Array((new[path] ?? "").utf8))
      // The time of a diff grows with the square of its lines.
      let isShort = (before + after).count { $0 == 0x0a } <= 6000
      return (path, isShort ? UnifiedDiff([(path, before, after)]).text : "")
    }
  }

  private static func changes(
    _ old: [ComparedRun.Setting]?, _ new: [ComparedRun.Setting]?, isRunning: Bool
  ) -> [ReportComparison.Setting] {
    guard let old, let new else { return [] }
    func keyed(_ list: [ComparedRun.Setting]) -> [String: ComparedRun.Setting] {
      Dictionary(list.map { ("\($0.service)\u{0}\($0.path)", $0) }) { _, last in last }
    }
    let (oldByKey, newByKey) = (keyed(old), keyed(new))
    return Set(oldByKey.keys).union(newByKey.keys).sorted().compactMap { key in
      let (one, other) = (oldByKey[key], newByKey[key])
      guard one?.value != other?.value, let either = other ?? one else { return nil }
      return ReportComparison.Setting(
        service: either.service, path: either.path, before: one?.value, after: other?.value,
        origin: either.origin, isRunning: isRunning)
    }
  }
}
