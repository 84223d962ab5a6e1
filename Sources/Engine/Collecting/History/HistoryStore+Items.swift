import Basics
import Findings

/// The histories as `logtriage memory` lists and deletes them.
extension HistoryStore {
  static func items(in root: String) -> [StateItem] {
    StateFolder.paths(in: root).compactMap { path in
      StateFolder.isFolder(path) ? item(ofFolder: path) : item(ofFirstVersion: path)
    }
  }

  private static func item(ofFolder path: String) -> StateItem {
    let damaged = StateFolder.paths(in: path).filter { file in file.hasSuffix(damagedSuffix) }
    guard
      let index: HistoryIndex = StateFile("\(path)/\(indexName)", maxBytes: maxFileBytes).value()
    else {
      // The folder's name tells the project of a damaged index.
      let name = String(
        (path.lastPathPart ?? "").drop { character in character != "-" }.dropFirst())
      return StateItem("the unreadable history of \(name)", paths: [path], owners: [name])
    }
    var item = item(of: index.owner, at: path)
    let (logs, runs) = (index.logs.count, index.events.count)
    item.details = [
      "the errors and counts of \(logs.counting("container")); the earlier runs of \(runs.counting("container"))"
    ]
    item.details += damaged.map { file in "damaged, and set aside: \(file)" }
    return item
  }

  private static func item(ofFirstVersion path: String) -> StateItem? {
    guard let history: FirstVersion = StateFile(path, maxBytes: maxFileBytes).value() else {
      return nil
    }
    var item = item(of: history.owner, at: path)
    item.details = [history.incidents.count.counting("incident")]
    return item
  }

  private static func item(of owner: HistoryIndex.Owner, at path: String) -> StateItem {
    let place = owner.folder.map { folder in " in \(folder)" } ?? ""
    return StateItem(
      "the history of \(owner.name)\(place)", paths: [path],
      owners: [owner.name, owner.folder ?? owner.name])
  }
}
