import Basics
import LogStream

/// A line in the log of a CI job (GitHub Actions, Azure Pipelines, GitLab), without its timestamp.
///
/// The runner's timestamp is the time of `docker logs`, not that of the container's output.
enum JobLine {
  /// What a command printed.
  case output(ByteText)
  /// A command that the runner ran.
  case command(ByteText)
  /// GitHub's header of a step; its script and variables follow, up to `groupEnd`.
  case scriptStart
  case groupEnd
  /// The end of a step; the runner's own output follows.
  case stepEnd
  /// Any other line of the runner.
  case marker

  /// Parses a line without colours.
  init(_ line: ByteText) {
    var text = line.dropping(Self.stampEnd(line) ?? 0)
    // GitLab hides its section markers by returning to the start of the line.
    let isSection = text.hasPrefix("section_start:") || text.hasPrefix("section_end:")
    if !isSection, let last = text.lastIndex(of: UInt8(ascii: "\r")) {
      text = text.dropping(last + 1)
    }
    if isSection || text.hasPrefix("Post job cleanup") || text.hasPrefix("##[section]")
      || text.hasPrefix("Cleaning up orphan processes") || text.hasPrefix("Cleaning up project dir")
      || text.hasPrefix("ERROR: Job failed") || text.hasPrefix("##[error]Process completed")
    {
      self = .stepEnd
    } else if text.hasPrefix("##[group]Run ") {
      self = .scriptStart
    } else if text.hasPrefix("##[endgroup]") {
      self = .groupEnd
    } else if text.hasPrefix("##[command]") || text.hasPrefix("[command]") {
      self = .command(text.dropping((text.firstIndex(of: UInt8(ascii: "]")) ?? 0) + 1))
    } else {
      self = text.hasPrefix("##[") ? .marker : .output(text)
    }
  }

  /// Whether a line shows that a text is the log of a job: `##[group]Run docker compose up`.
  static func isRunnerMarker(_ line: ByteText) -> Bool {
    let text = line.dropping(stampEnd(line) ?? 0)
    return text.hasPrefix("##[group]") || text.hasPrefix("##[section]")
      || text.hasPrefix("##[error]") || text.hasPrefix("Current runner version: ")
      || text.hasPrefix("Running with gitlab-runner ") || text.hasPrefix("section_start:")
  }

  /// Where the text starts behind `2026-01-02T03:04:05.1234567Z `.
  ///
  /// `gh run view --log` puts job and step in front, each with a tab; GitLab adds a stream: `01O `.
  private static func stampEnd(_ line: ByteText) -> Int? {
    var start = 0
    if InstantParser.dateTime(line, at: 0) == nil {
      guard let job = line.firstIndex(of: UInt8(ascii: "\t")),
        let step = line.firstIndex(of: UInt8(ascii: "\t"), from: job + 1)
      else { return nil }
      start = step + 1
      if line.hasPrefix("\u{FEFF}", at: start) { start += 3 }
    }
    guard let end = InstantParser.dateTime(line, at: start)?.end,
      line.byte(end - 1) == UInt8(ascii: "Z")
    else { return nil }
    let hasStream =
      line.byte(end + 1).isDigit && line.byte(end + 2).isAlphanumeric
      && [UInt8(ascii: "O"), UInt8(ascii: "E")].contains(line.byte(end + 3))
    if hasStream { return end + 5 }
    // The engine's stamps have nine digits and belong to the container's line.
    return end - start == 28 ? end + 1 : nil
  }
}
