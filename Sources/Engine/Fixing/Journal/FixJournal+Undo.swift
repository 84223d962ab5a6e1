import Essentials
import Basics
import Collecting
import Diagnosis
import Findings
import Platform

/// Restoring the user's text, for a rollback and for `fix --undo`.
extension FixJournal {
  /// The age from which the user may have another repair in mind.
  private static let recentSeconds: Double = 3600

  /// Restores the files of the last repair of a folder or project, and returns what to print.
  ///
  /// `confirm` is asked with the name of a repair that is not recent.
  package func undo(_ target: String, confirm: (String) -> Bool = { _ in true })
    throws(FixFailure) -> [String]
  {
    let all = records(of: target)
    guard let last = all.first else {
      throw FixFailure(
        reason: "no edit of \(target == "." ? "this folder" : target) is left to undo")
    }
    let lock = try lock(last.entry.folder)
    defer { withExtendedLifetime(lock) {} }
    let own = last.entry.session.map { id in all.filter { $0.entry.session == id } } ?? [last]
    func forget() { for record in own { remove(record) } }
    let edits = own.filter { !$0.entry.files.isEmpty }
    let wasFinal = own.contains { $0.entry.isFinal == true }
    // The restore of a snapshot takes such a repair back, with the edits of its first run.
    let isTakenBack = all.prefix { $0.entry.isFinal == true }.contains { run in
      let files = run.entry.files.filter { $0.before != $0.after }
      return !files.isEmpty && files.allSatisfy { Self.contents($0.path) == $0.before }
    }
    let isFinal = wasFinal && !isTakenBack
    guard !edits.isEmpty, !wasFinal else {
      var reason = "the last repair, \(last.name), "
      reason +=
        isFinal
        ? "moved data or changed a cluster and cannot be undone" : "has left no edit to undo"
      if isFinal {
        reason +=
          ". Keep its edits. If it has not finished, `logtriage fix --apply` continues it"
      }
      reason += try savedTexts(of: edits)
      forget()
      if let earlier = records(of: target).first {
        reason += "\nRunning the command again undoes the previous repair, \(earlier.name)."
      }
      throw FixFailure(reason: reason)
    }
    guard Timestamp.systemTime.seconds(since: last.time) < Self.recentSeconds || confirm(last.name)
    else { throw FixFailure(reason: "nothing was undone") }
    // The review compares the containers with the files, so it comes before those change.
    let kept = restorableImages(of: edits)
    let commands = UndoCommands(edits, builds: kept.isEmpty, environment)
    let restored = try restore(edits, withTimes: !kept.isEmpty) + restore(kept)
    forget()
    let danger = edits.contains { $0.entry.changesImage == true } ? [Self.imageDanger] : []
    return edits.map { "undoing \($0.name)" } + restored + danger
      + commands.lines
  }

  /// Removes the edits of records, the newest first, from all files or none; says what it did.
  func restore(_ records: [Record], withTimes: Bool = true) throws(FixFailure) -> [String] {
    var files: [String: Entry.File] = [:]
    for record in records {
      for file in record.entry.files {
        let onDisk = Self.contents(file.path).map(Array.init)
        // A new file may be gone again, or its attempt has ended before it was written.
        if file.before == nil, onDisk == nil, files[file.path] == nil { continue }
        // A file that the repair has renamed is expected to be missing.
        let expected: [UInt8]? = file.after == nil ? [] : nil
        guard let present = files[file.path]?.after.map(Array.init) ?? onDisk ?? expected,
          let text = file.removed(from: present)
        else {
          throw FixFailure(
            reason: "\(file.path) has changed in the lines of the repair \(record.name), so no "
              + "file was restored" + (try savedTexts(of: records)))
        }
        // A new file stays with the lines that the user has added to it.
        let mode = files[file.path]?.mode
        let isRemoved = file.before == nil && text.isEmpty
        files[file.path] = Entry.File(
          path: file.path, before: onDisk, after: isRemoved ? nil : text)
        files[file.path]?.newFolders = file.newFolders
        files[file.path]?.mode = file.mode ?? mode
      }
    }
    let changes = files.values.sorted { $0.path < $1.path }
    // A server may have stored a password that only the removed file has.
    let secrets = changes.filter { file in file.after == nil && file.isPrivate }
    let copies = try save(secrets, of: records)
    try write(changes)
    for record in records where withTimes { record.entry.restoreTimes() }
    return changes.map { file in "\(file.after == nil ? "removed" : "restored") \(file.path)" }
      + copies
  }

  /// Saves the oldest text of each file as a private plain file, and returns a line on each.
  func savedTexts(of records: [Record]) throws(FixFailure) -> String {
    let files = records.reversed().flatMap(\.entry.files).distinct(by: \.path)
    return try save(files, of: records).map { line in "\n" + line }.joined()
  }

  private func save(_ files: [Entry.File], of records: [Record]) throws(FixFailure) -> [String] {
    var lines: [String] = []
    for (index, file) in files.enumerated() {
      guard let text = file.before else { continue }
      let folder = savedFolder(
        of: String(FNV.hash(records[0].path.utf8), radix: 16), project: records[0].entry.project)
      guard let copy = folder.map({ "\($0)/\(index + 1)-\(file.path.lastPathPart ?? "")" }),
        (try? NewFile.write(text, to: copy, isPrivate: true)) != nil
      else {
        throw FixFailure(
          reason: "the old text of \(file.path) cannot be saved beside \(records[0].path); free "
            + "some space, and run logtriage fix --undo")
      }
      lines.append("The old text of \(file.path) is in \(copy)")
    }
    return lines
  }

  /// A note on a repair of a folder that was killed, or whose rollback failed.
  func unfinishedNote(in folder: String) -> String? {
    guard let record = records(of: folder, suffix: Self.openSuffix).first(where: \.canUndo)
    else { return nil }
    do { _ = try lock(record.entry.folder) } catch { return nil }
    return record.unfinishedNote
  }
}

extension FixJournal.Record {
  var canUndo: Bool { !entry.files.isEmpty && entry.isFinal != true }

  var undoCommand: String { "logtriage fix --undo \(ShellWord.quoted(entry.project) ?? ".")" }

  var unfinishedNote: String {
    let commands = entry.commands.joined(separator: "; ")
    return "The repair \(name) is unfinished: its edit may be in the files and not in the "
      + "containers. \(undoCommand) restores your files."
      + (commands.isEmpty ? "" : " To keep the edit instead, run: \(commands)")
  }

  fileprivate var time: Timestamp {
    let digits = (path.lastPathPart ?? "").prefix(while: \.isNumber)
    return Timestamp(nanoseconds: Int64(digits + "000") ?? 0)
  }

  /// `"Correct the port" of 2026-03-01 14:02 UTC`.
  fileprivate var name: String {
    let files = entry.files.compactMap(\.path.lastPathPart).listed(max: 3)
    return
      "\"\(entry.title ?? "Edit \(files)")\" of \(Phrase.clock(time).prefix(16)) \(Phrase.zone(time))"
  }
}
