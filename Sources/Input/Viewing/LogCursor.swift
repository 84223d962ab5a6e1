import Docker
import EvidenceFiles
import Findings
package import Intake
import LogImport
package import LogStream

/// Reads the files of one log a block at a time, so that several logs can be read in turn.
package final class LogCursor {
  private let files: [EvidenceFile]
  private let reader: LogReader
  private var index = 0
  private var source: (any ByteSource)?
  private var failures: [String] = []
  /// The container that wrote the log, if the engine describes it.
  var container: ContainerInspection?
  var zones = LogZones()
  /// Receives what a shell has added to the file at a path, ahead of the records around it.
  var takeRemarks: ([ShellRemark], _ path: String) -> Void = { _, _ in }

  /// With `keepsLinesApart`, each line of a stack trace is a record.
  package init(_ files: [EvidenceFile], keepsLinesApart: Bool = false) {
    self.files = files
    var options = LogReader.Options()
    options.keepsEveryLine = true
    options.keepsLinesApart = keepsLinesApart
    reader = LogReader(options: options)
  }

  var isForeign: Bool { files.contains(where: \.entry.isTranslated) }

  /// Whether it has several blocks, in files that hold no remarks of a shell.
  var isLongAndPlain: Bool {
    files.allSatisfy { file in file.entry.plainFile != nil }
      && files.map(\.entry.size).reduce(0, +) > ReadAhead.blockBytes
  }

  /// A message for each way in which lines were lost.
  var problems: [String] {
    let (statistics, path) = (reader.statistics, files.last?.path ?? "")
    let damage = statistics.damage.first.map {
      "\(statistics.damagedBytes) bytes are no lines (\($0.reason))"
    }
    let isCut = statistics.cutLines > 0 || statistics.cutRecordBytes > 0
    let losses = [statistics.refusal, damage, isCut ? "lines above 1 MiB are cut" : nil]
    return failures + losses.compactMap { $0 }.map { "\(path): \($0)" }
  }

  /// Messages that leave the exit status as it is.
  var notes: [String] {
    let encoding = reader.statistics.encodingRemark.map { "\(files.last?.path ?? ""): \($0)" }
    return [cutNote, encoding].compactMap(\.self)
  }

  /// A note if the engine has deleted older lines.
  private var cutNote: String? {
    guard let container else { return nil }
    let read = reader.statistics
    let first = read.firstTime.map(Timestamp.init(nanoseconds:))
    return ContainerInspection.recreationNote(
      container.lacksFormerLog(first: first) ? [container.service] : [])
      ?? container.rotationNote(first: first, bytes: read.bytes, lines: read.lines)
  }

  /// Opens the first file ahead of reading it, so that the programs of several logs start at once.
  func open() {
    // `advance` tries again, and reports the failure.
    source = files.first.flatMap { file in try? file.entry.untranslated.open() }
  }

  /// Passes the records of the next block; returns false if the log had ended.
  package func advance(_ body: (Record) -> Void) -> Bool {
    zones.isEmpty ? readBlock(body) : readBlock { body(zones.corrected($0)) }
  }

  private func readBlock(_ body: (Record) -> Void) -> Bool {
    guard index < files.count else { return false }
    let file = files[index]
    do throws(LogStreamError) {
      if source == nil { source = try file.entry.untranslated.open() }
      defer { takeRemarks(source?.takeRemarks() ?? [], file.path) }
      if let source, try reader.readBlock(from: source, body) { return true }
    } catch {
      failures.append("\(file.path): \(error.reason); the lines before that are shown")
    }
    index += 1
    source = nil
    reader.endFile(isLast: index == files.count, body)
    return true
  }
}
