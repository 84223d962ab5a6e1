import Basics
import Findings
import Interpretation

/// The message of an error, and the frames of libraries after the last one of the application.
struct ErrorTrail {
  private(set) var message: [String] = []
  /// The paths of those frames, the innermost first.
  private(set) var paths: [String] = []
  /// Whether the message is all that a step of a build printed, which names many packages in passing.
  private(set) var isBuildStepOutput: Bool = false

  private static let maxLines: Int = 400
  private static let maxLineLength: Int = 2000
  /// A trace has at most so many other lines between two frames, or between its error and a frame.
  private static let maxGap: Int = 8

  /// Finds the last occurrence of an error in a log.
  init(of error: String, in log: [UInt8]) {
    message = [error]
    let ending = Array(error.trimmingBlanks.utf8.suffix(40))
    let all = log.split(separator: 0x0A).suffix(4 * Self.maxLines)
    guard !ending.isEmpty, let found = all.lastIndex(where: { line in line.contains(ending) })
    else { return }
    let above: [String] = all[..<found].suffix(Self.maxLines).reversed().map(Self.text)
    let below: [String] = all[found...].prefix(Self.maxLines).map(Self.text)
    let isOwnLine = { (line: String) in !line.hasPrefix("Traceback ") }
    let frames: [StackFrame]
    // Python writes the innermost frame last, and a logger's message above them all.
    if !below.prefix(2).allSatisfy(isOwnLine) {
      frames = Self.frames(in: below.dropFirst(2).prefix(while: isOwnLine)).reversed()
    } else if above.prefix(Self.maxGap).contains(where: { line in line.hasPrefix("File \"") }) {
      frames = Self.frames(in: above.prefix(while: isOwnLine))
    } else {
      frames = Self.frames(in: below[...])
    }
    paths = frames.prefix(while: \.isOfLibrary).map(\.path)
  }

  /// An installer runs its own code in every failure, so only the innermost frame counts.
  init(ofBuild output: [String]) {
    isBuildStepOutput = true
    message = output.map(\.trimmingBlanks).filter { line in StackFrame(line[...]) == nil }
    let frames = output.compactMap { line in StackFrame(line[...]) }
    let innermost = frames.last?.path.hasSuffix(".py") == true ? frames.last : frames.first
    paths = [innermost?.path].compactMap(\.self)
  }

  /// The frames of the trace with which some lines begin.
  private static func frames(in lines: ArraySlice<String>) -> [StackFrame] {
    var frames: [StackFrame] = []
    var gap = 0
    for line in lines where gap <= maxGap {
      let frame = StackFrame(line[...])
      if let frame { frames.append(frame) }
      // A frame of the runtime itself has no path.
      gap = frame != nil || line.hasPrefix("File \"") || line.hasPrefix("at ") ? 0 : gap + 1
    }
    return frames
  }

  /// A line without the prefix of Compose and the time of the engine.
  private static func text(_ bytes: ArraySlice<UInt8>) -> String {
    var words = String(decoding: bytes.prefix(maxLineLength), as: UTF8.self).split(separator: " ")[
      ...]
    if words.dropFirst().first == "|" { words = words.dropFirst(2) }
    if words.first.flatMap({ word in Timestamp(rfc3339: String(word)) }) != nil {
      words = words.dropFirst()
    }
    return words.joined(separator: " ")
  }
}
