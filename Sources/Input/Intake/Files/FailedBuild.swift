import Basics
package import Findings

/// The step at which the output of `docker build` or `docker compose build` ends with an error.
package struct FailedBuild {
  /// `RUN pip install flask`.
  package private(set) var instruction: String = ""
  /// The step's number, as in `2/4`.
  package private(set) var position: String = ""
  package private(set) var service: String?
  /// What the step printed.
  package private(set) var output: [Evidence] = []

  /// Reads the output of BuildKit or of the earlier builder; nil if no step failed.
  package init?(_ bytes: [UInt8], source: String) {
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
}
