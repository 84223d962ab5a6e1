import Basics
package import Collecting

/// What repairs have left in the state folder.
extension FixJournal {
  package var items: [StateItem] {
    let all = records(of: nil)
    let openSessions = Set(all.filter(\.isOpen).compactMap(\.entry.session))
    // One `--undo` restores all edits of a command, so they stay together.
    func isUnfinished(_ record: Record) -> Bool {
      record.isOpen || record.entry.session.map(openSessions.contains) == true
    }
    let finished = items("the copies for fix --undo", all.filter { !isUnfinished($0) })
    var unfinished = items("an unfinished repair, with its copies,", all.filter(isUnfinished))
    for index in unfinished.indices { unfinished[index].retention = Self.untilFinished }
    let folders = (folder.map(StateFolder.paths) ?? []).filter(StateFolder.isFolder)
    let saved = folders.map { path in
      let record = all.first { $0.entry.session.flatMap(savedPath) == path }
      var item = Self.savedFiles(in: path, by: record)
      item.retention = record.map(isUnfinished) == true ? Self.untilFinished : .onlyCopy
      return item
    }
    return finished + unfinished + saved + SnapshotStore(environment).items
      + ProofStore.items(environment)
  }

  private static var untilFinished: StateItem.Retention {
    .kept(until: "fix --apply or fix --undo ends the repair")
  }

  private func items(_ title: String, _ records: [Record]) -> [StateItem] {
    Dictionary(grouping: records, by: \.entry.project).sorted { $0.key < $1.key }.map {
      project, own in
      var item = StateItem(
        "\(title) of \(project)", paths: own.map(\.path),
        owners: Set([project] + own.map(\.entry.folder)))
      item.details = own.flatMap(\.entry.files).map(\.path).distinct()
      let kept = own.flatMap { record in record.entry.images ?? [] }
      item.details += kept.compactMap(\.tag).map { tag in "the image \(tag)" }
      item.release = { for image in kept { images.release(image) } }
      return item
    }
  }

  private static func savedFiles(in folder: String, by record: Record?) -> StateItem {
    let project: String? = StateFile("\(folder)/\(ownerFile)").value() ?? record?.entry.project
    var item = StateItem(
      "the files that a repair has saved in \(folder)", paths: [folder],
      owners: project.map { [$0] } ?? [])
    item.details = StateFolder.paths(in: folder).compactMap(\.lastPathPart).filter {
      $0 != ownerFile
    }
    return item
  }
}
