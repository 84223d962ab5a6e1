import Basics
import Essentials
import Findings
import Platform

/// Files of the state folder that `logtriage memory` lists and deletes together.
package struct StateItem {
  package enum Retention {
    case deletable
    /// The user's files, of which there may be no other copy.
    case onlyCopy
    /// It guards the stack, until what the text says.
    case kept(until: String)
  }

  package var title: String
  package var details: [String] = []
  package var paths: [String]
  /// The name and the folder of its project, as far as they are known.
  package var owners: Set<String>
  package var retention: Retention = .deletable
  /// Removes what the files hold on to elsewhere.
  package var release: () -> Void = {}

  package init(_ title: String, paths: [String], owners: Set<String> = []) {
    (self.title, self.paths, self.owners) = (title, paths, owners)
  }

  /// Returns the first path that cannot be deleted.
  package func delete() -> String? {
    release()
    for path in paths { try? FileManager.default.removeItem(atPath: path) }
    return paths.first { FileSystem.kind(of: $0) != nil }
  }
}

extension StateFolder {
  private static let titles = [
    "good/own-edits": "hashes of the lines that repairs have written",
    "image-times": "the build times of images that repairs have tagged",
    "logins": "the logins of --exec that servers have refused",
    "notified": "the sent and unsent messages of watch --notify",
  ]

  /// All that the folder holds, given the items of the repairs; no file is left out but empty locks.
  package static func items(_ environment: [String: String], repairs: [StateItem]) -> [StateItem] {
    guard let root = path(environment) else { return [] }
    let known =
      (MemoryStore(environment)?.items ?? []) + HistoryStore.items(in: root + "/history")
      + EventHistory.formerItems(in: root + "/events") + repairs
      + damage(in: root + "/good/damage") + FailedBuildStore.items(in: root + "/builds")
    let listed = Set(known.flatMap(\.paths))
    let rest = paths(in: root).flatMap { isFolder($0) ? paths(in: $0) : [$0] }
      .filter { !listed.contains($0) && !$0.hasSuffix(".lock") }
    let byTitle = Dictionary(grouping: rest) { path in
      titles.first { path.isWithin("\(root)/\($0.key)") }?.value ?? path
    }
    return known + byTitle.sorted { $0.key < $1.key }.map { StateItem($0.key, paths: $0.value) }
  }

  package static func paths(in folder: String) -> [String] {
    ((try? FileSystem.names(in: folder, limit: 1 << 16)) ?? []).sorted().map { "\(folder)/\($0)" }
  }

  /// A link is no folder, so that nothing behind it is deleted.
  package static func isFolder(_ path: String) -> Bool {
    (try? FileMetadata(path: path, followsLinks: false))?.kind == .folder
  }

  private static func damage(in folder: String) -> [StateItem] {
    let count = paths(in: folder).count
    var item = StateItem("the damage known of \(count.counting("Weaviate node"))", paths: [folder])
    item.retention = .kept(until: "its test passes")
    return count == 0 ? [] : [item]
  }
}
