package import Basics
import EvidenceFiles
import LogStream
package import Rules

/// A byte range of one log that is scanned separately.
package enum ScanRange {
  /// Reads `START-END`, in 0-based byte offsets; END is exclusive and defaults to the file's size.
  package static func part(_ text: String, of intake: EvidenceIntake, _ index: RuleIndex)
    throws(InvalidRequest) -> LogPart
  {
    let logs = intake.files.filter { $0.kind == .log || $0.kind == .composeLog }
    guard logs.count == 1, let file = logs.first else {
      throw InvalidRequest("--range is for one log; \(logs.count) were named")
    }
    guard let path = file.entry.plainFile else {
      throw InvalidRequest(
        file.entry.isRewritten
          ? "--range is for a log as its program wrote it; \(file.path) was numbered, quoted, wrapped "
            + "or exported: leave out --range, and it is read whole"
          : "--range needs a plain text file; \(file.path) is packed or in UTF-16: unpack or "
            + "convert it, or leave out --range")
    }
    let ends = text.split(separator: "-", omittingEmptySubsequences: false)
    guard ends.count == 2, let start = Int(ends[0]), start >= 0,
      let end = ends[1].isEmpty ? file.entry.size : Int(ends[1]), end >= start
    else {
      throw InvalidRequest("--range \(text): expected two byte offsets, as in 0-500000000")
    }
    let bounds = start..<min(end, max(start, file.entry.size))
    do throws(LogStreamError) {
      let head = try file.contents(limit: EvidenceKind.headBytes).bytes
      guard let division = LogReader.division(head: head) else {
        throw LogStreamError("its records cannot be told apart at any place")
      }
      let range = try RangeSource(path: path, bounds, size: file.entry.size, division).range
      let set = LogSet(files: [file], isCombined: file.kind == .composeLog)
      let (part, edges) = LogPart.read(set, SharedRange(range), index, stopsWhereUnsure: true)
      guard let unsure = edges.unsureStart else { return part }
      throw LogStreamError(
        "a record of \(unsure.isEmpty ? "a line without a service" : unsure) may go over "
          + "byte \(range.lowerBound); read it in one range with the bytes before it")
    } catch {
      throw InvalidRequest("\(file.path): \(error.reason)")
    }
  }
}
