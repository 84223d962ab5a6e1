import Basics
import Docker
import EvidenceFiles
import FileMismatches
import Findings
import LogImport
import LogStream

/// Classifies one listed file by its place and its content.
extension EvidenceIntake {
  /// An entry of one of the paths that the user named.
  struct Found {
    var root: String
    var entry: EvidenceEntry
    var isNamed: Bool
    var content: CollectedStack.Content
    var role: BundleLayout.Role?
  }

  mutating func add(_ found: Found) {
    do {
      if case .foreign(let why) = found.role {
        return add(found.entry, .other(why: why), found, isNamed: false)
      }
      if let kind = found.content.kind { return add(found.entry, kind, found, isNamed: false) }
      guard let known = try recognise(found) else { return }
      add(known.entry, known.kind, found, isNamed: found.isNamed)
    } catch {
      let (entry, why) = (found.entry, error.reason)
      problems.append("\(entry.path): \(why); it is skipped")
      refused.append(Self.unused(entry.path, "unreadable", why, bytes: entry.size))
    }
  }

  /// Classifies a file; nil for a paste, whose pieces are added instead.
  private mutating func recognise(
    _ found: Found
  ) throws(LogStreamError) -> (entry: EvidenceEntry, kind: EvidenceKind)? {
    var start = try EvidenceStart(found.entry)
    var known = RecognisedFile(start, isNamed: found.isNamed, found.role)
    let mayBePaste =
      takesPastesApart && found.role == nil
      && (known.kind.isLog || known.kind.isEngineResponse || known.kind == .composeOutput)
    let style = mayBePaste ? PasteStyle(head: start.text, path: found.entry.path) : nil
    // Anything but a log is read more than once, which a pipe allows only from memory.
    if !start.isComplete, style != nil || found.entry.isPipe && !known.kind.isLog {
      start = try start.extended(to: Paste.maxBytes)
      known = RecognisedFile(start, isNamed: found.isNamed, found.role)
    }
    // What the tools of a build print looks like logs, prompts and prose, and is none of them.
    let mayBeBuild =
      known.kind == .composeOutput || style?.isComposeOutput == true
      || FailedBuild.beginsWithinStep(start.text)
      || known.kind == .log && style == nil && found.role == nil
        && FailedBuild.endsLikeFailure(start.text)
    let isBuild = mayBeBuild && start.isComplete && FailedBuild.isAll(of: start.text)
    if isBuild { known = RecognisedFile(start.entry, head: [], kind: .composeOutput) }
    if !isBuild, let style, let paste = PastedFile(start, style: style, kind: known.kind) {
      guard !paste.files.isEmpty else { return (start.entry, .other(why: Self.prose)) }
      files += paste.files
      wholeTexts[found.entry.path] = PastedFile.whole(start.entry, style: style)
      skippedBytes[found.entry.path] = paste.skippedBytes
      if let failure = start.failure {
        problems.append(Self.damaged(found.entry.path, failure.reason))
      }
      return nil
    }
    if known.kind == .composeOutput {
      wholeTexts[found.entry.path] = PastedFile.whole(
        start.entry, style: style ?? .composeOutput, container: LineSource.compose.rawValue)
    }
    // A truncated log is usable; a truncated document is not.
    if let failure = start.failure, !known.kind.isLog, known.kind != .events { throw failure }
    // Standard input has no file name, and its reader reports why it is not a log.
    let isKnown = known.kind.isLog || (known.kind.isEngineResponse || isBuild) && start.isComplete
    return (known.entry, found.entry.path == "-" && !isKnown ? .log : known.kind)
  }

  private mutating func add(
    _ entry: EvidenceEntry, _ kind: EvidenceKind, _ found: Found, isNamed: Bool
  ) {
    var file = EvidenceFile(entry: entry, kind: kind)
    switch kind {
    case .empty: refused.append(Self.unused(entry.path, "empty", Self.empty, bytes: entry.size))
    case .other(let why):
      refused.append(Self.unused(entry.path, "other", why, bytes: entry.size))
      if isNamed || why == EvidenceKind.tooDeep {
        problems.append("\(entry.path): \(why); nothing in it can be analysed")
      }
    default: if case .log(let container) = found.role { file.container = container }
    }
    switch found.content {
    case .containers(let list): file.inspected = .success(InspectOutput(containers: list))
    case .unreadLog(let stream): file.entry = EvidenceEntry(path: entry.path, stream: stream)
    case .checks(let checks): file.checks = checks
    case .log(let streamed?): streamedLogs.append(streamed)
    default: break
    }
    files.append(file)
  }

  private static let prose = "text without a log: put the log between two lines of ```"
}
