import Basics
import Diagnosis
import Findings
import Interpretation
import ReportModel

/// The first sentence of a fault: its cause, or else its error, or else the state of its service.
struct Headline {
  /// The part of an error that a headline states.
  struct StatedError {
    let error: LoggedError
    let text: String
    /// The text after that part; nil if the middle of the error was left out.
    let remainder: String?
  }

  let text: String
  let stated: StatedError?

  /// About two lines of a terminal; the rest of a longer error is quoted below the headline.
  static let maxError: Int = 200

  init(of fault: FaultSubject, in log: UnnamedLog, summary: String) {
    stated = Self.error(of: fault).map(Self.stated)
    let sentence =
      if let stated, let status = fault.status {
        Self.lead(of: fault, status, in: log) + stated.text
      } else if let cause = fault.cause {
        fault.isSplitCluster ? cause.title : Self.sentence(of: cause, name: fault.name)
      } else if let incident = fault.incident {
        fault.status?.sentence ?? "\(incident.root) fails"
      } else {
        summary
      }
    text = log.named(inHeadline: sentence, isTitle: fault.cause?.isLastResort == false)
  }

  private static func sentence(of cause: FoundCause, name: String?) -> String {
    let isConfirmed = cause.confidence == .confirmed
    guard let name else {
      return isConfirmed ? cause.title : "Probably \(Prose.continuing(cause.title))"
    }
    if cause.title.lowercased().hasPrefix(name.lowercased() + " ") {
      if isConfirmed { return cause.title }
      if cause.mismatch != nil { return name + " probably" + cause.title.dropFirst(name.count) }
    }
    return "\(name): \(isConfirmed ? "" : "probably ")\(Prose.continuing(cause.title))"
  }

  /// The message of the fault's error, unless its cause or the state of its service says more.
  private static func error(of fault: FaultSubject) -> LoggedError? {
    let (cause, code) = (fault.cause, fault.code)
    guard cause?.isLastResort ?? true || code != nil && cause?.title == code?.error,
      let status = fault.status, status.faultTitle == nil, status.state != .recovering,
      status.basis != .inOutage, !fault.isErrorBesideOutage,
      fault.remedy?.takenBack.isEmpty ?? true
    else { return nil }
    // The error of a client is not that of the server that somebody stopped.
    if status.state == .stopped, fault.error?.service ?? status.name != status.name { return nil }
    let line = fault.quotes.first?.evidence
    if fault.quotes.first?.givesNoReason == true {
      return LoggedError(message: "npm reports that a script has failed, but not why")
    }
    guard let line, let inner = fault.group?.error(in: line) else {
      return code.map { code in LoggedError(message: code.error) }
    }
    // The innermost message may only give up, or lack the host or file that an outer one names.
    let givesUp = cause != nil && code == nil && inner.type == "Error"
    let known = fault.error?.failureClass ?? .programBug
    let object = fault.error?.objects.first.flatMap { inner.text.contains($0) ? nil : $0 }
    let outer = inner.outer.last { outer in
      givesUp && line.text.hasSuffix(outer)
        || known != .programBug && object.map(outer.contains) == true && line.text.contains(outer)
    }
    return outer.map { message in LoggedError(message: message) } ?? inner
  }

  /// The words before the error.
  private static func lead(of fault: FaultSubject, _ status: ServiceStatus, in log: UnnamedLog)
    -> String
  {
    let (name, work) = (status.name, fault.group?.work ?? [])
    if status.basis == .crashLoop { return "\(name) \(status.reason.prefix { $0 != ":" }): " }
    if status.basis == .crashed { return "\(name) has crashed: " }
    if work.count == 1, !work[0].isEmpty { return "\(name): \(work[0]) fails with " }
    if log.isFile(name) { return "\(name): " }
    return status.state == .suspect && fault.cause == nil
      ? "\(name) reports an error: " : "\(name) fails: "
  }

  private static func stated(_ error: LoggedError) -> StatedError {
    let whole = DecidingWords.of(error, width: .max)
    let start = whole.prefix(maxError)
    let end = [". ", "; ", " - "].compactMap { mark in start.ranges(of: mark).last }.first { end in
      // A quoted message stays in one piece.
      start[..<end.lowerBound].count { character in character == "\"" }.isMultiple(of: 2)
    }
    // A wrapped error has its reason after its last colon, and the headline must keep that.
    if whole.count > maxError, let end, !whole.contains("{"),
      case let rest = String(whole[end.upperBound...]),
      !rest.replacing(": http", with: " ").contains(": ")
    {
      return StatedError(
        error: error, text: whole[...end.lowerBound].trimmingBlanks, remainder: rest)
    }
    // A cut would save no line.
    guard 2 * whole.count > 3 * maxError else {
      return StatedError(error: error, text: whole, remainder: "")
    }
    let text = DecidingWords.of(error, width: maxError - 60)
    let isStart = text.last == "…" && whole.hasPrefix(text.dropLast())
    let rest = whole.dropFirst(text.count - 1).trimmingBlanks
    let short = rest.count > maxError ? Wrapping.cutAfterWord(rest, width: maxError - 70) : rest
    return StatedError(error: error, text: text, remainder: isStart ? short : nil)
  }
}

extension Fault.Quote {
  /// Whether it is only the notice with which npm follows any failed script.
  var givesNoReason: Bool { MarkedMessage.isFormality(evidence.text) }
}
