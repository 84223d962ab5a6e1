import Basics
import Diagnosis
import Findings

/// The step at which the output of `docker build` or `docker compose build` ends with an error.
struct FailedBuild {
  /// `RUN pip install flask`.
  private var instruction = ""
  /// The step's number, as in `2/4`.
  private var position = ""
  private var service: String?
  /// What the step printed.
  private var output: [Evidence] = []

  private static let maxInstruction = 100

  /// Reads the output of BuildKit or of the earlier builder; nil if no step failed.
  init?(_ bytes: [UInt8], source: String) {
    let lines = bytes.split(separator: 0x0A, omittingEmptySubsequences: false).enumerated().map {
      let text = String(decoding: $1.prefix(4096), as: UTF8.self).trimming(while: \.isWhitespace)
      return Evidence(source: source, line: $0 + 1, text: String(text))
    }
    guard readBuildKit(lines) || readSteps(lines) else { return nil }
  }

  /// BuildKit repeats the failed step between two rules: ` > [api 3/4] RUN make:`.
  private mutating func readBuildKit(_ lines: [Evidence]) -> Bool {
    guard let start = lines.lastIndex(where: { $0.text.hasPrefix("> [") && $0.text.last == ":" }),
      let close = lines[start].text.firstRange(of: "] ")
    else { return false }
    let header = lines[start].text
    let names = header[..<close.lowerBound].dropFirst(3).split(separator: " ")
    guard let step = names.last, step.contains("/") else { return false }
    position = String(step)
    service = names.count > 1 ? String(names[0]) : nil
    instruction = String(header[close.upperBound...].dropLast())
    let rest = lines[(start + 1)...]
    output = Array(rest.prefix { !$0.text.hasPrefix("---") })
    if output.isEmpty { output = rest.filter { $0.text.contains("failed to solve") } }
    return true
  }

  /// The earlier builder writes `Step 2/4 : RUN make`, the output, and a line on the failure.
  private mutating func readSteps(_ lines: [Evidence]) -> Bool {
    let marks = ["returned a non-zero code", "COPY failed: ", "ADD failed: "]
    guard let end = lines.firstIndex(where: { line in marks.contains { line.text.contains($0) } }),
      let start = lines[..<end].lastIndex(where: { $0.text.hasPrefix("Step ") }),
      let colon = lines[start].text.firstRange(of: " : ")
    else { return false }
    let header = lines[start].text
    position = String(header[..<colon.lowerBound].dropFirst("Step ".count))
    instruction = String(header[colon.upperBound...])
    output = lines[(start + 1)..<end].filter { !$0.text.hasPrefix("--->") && !$0.text.isEmpty }
    if output.isEmpty { output = [lines[end]] }
    return true
  }

  /// The cause; `decisive` is quoted if the step printed it, and else the step's last error.
  func cause(decisive: DecisiveLine?) -> Candidate {
    let words = instruction.split(separator: " ")
    var length = 0
    let kept = words.prefix { word in
      length += word.count + 1
      return length <= Self.maxInstruction
    }
    let step = kept.joined(separator: " ") + (kept.count < words.count ? " …" : "")
    let ofService = service.map { " of \($0)" } ?? ""
    // The program that a step lacks is not the container's start command.
    let failureClass = decisive?.failureClass
    var cause = Candidate(
      .buildFailed, "Build step \(position)\(ofService) failed: \(step)",
      failureClass: failureClass == .startCommandBroken ? .moduleMissing : failureClass)
    let error =
      output.first { $0.line == decisive?.evidence.line }
      ?? output.last { $0.text.lowercased().contains("error") } ?? output.last
    cause.quote(error)
    cause.advise([
      Remedy.Step(
        "Correct that step of the Dockerfile, or provide what it lacks in a step before it. Until "
          + "the build succeeds, containers keep the old image")
    ])
    return cause
  }
}
