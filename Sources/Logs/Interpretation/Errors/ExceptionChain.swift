import Basics

/// Finds the lines of a record that state an exception or one of its causes.
package enum ExceptionChain {
  /// So many exceptions are kept around the innermost one.
  static let maxOuter: Int = 4
  /// A logger's own message ends within so many lines.
  private static let maxHeaderLines = 48

  /// Their indexes, the innermost first; empty for a record without an exception.
  package static func indexes(in lines: [Substring]) -> [Int] {
    guard lines.count > 1 else { return [] }
    return ofPython(lines) ?? ofOtherRuntime(lines)
  }

  /// Whether such a line has more than the name of an exception.
  package static func hasMessage(_ line: Substring) -> Bool {
    !ErrorReading.parts(of: line).message.isEmpty
  }

  /// The last lines of Python's tracebacks; nil without one.
  ///
  /// An exception that was raised while another was handled is an error of its own, so the chain
  /// goes back only over direct causes.
  static func ofPython(_ lines: [Substring]) -> [Int]? {
    var chain: [Int] = []
    var (depth, isCaused): (Int?, Bool) = (nil, false)
    for (index, line) in lines.enumerated() {
      let indent = line.utf8.prefix { $0 == 0x20 || $0 == UInt8(ascii: "|") }.count
      let text = line.dropFirst(indent)
      if text.hasPrefix("File \"") {
        depth = indent
      } else if text.hasPrefix("The above exception was the direct cause") {
        isCaused = true
      } else if indent < depth ?? 0, StackTrace.endsTraceback(text) {
        chain = (isCaused ? chain : []) + [index]
        (depth, isCaused) = (nil, false)
      }
    }
    return chain.isEmpty ? nil : chain.suffix(2 * maxOuter)
  }

  /// The first exception of any other runtime, and its causes.
  static func ofOtherRuntime(_ lines: [Substring]) -> [Int] {
    let first = lines.prefix(maxHeaderLines).firstIndex { line in
      ErrorReading.parts(of: line).type != nil
    }
    let causes = lines.indices.filter { index in
      isCause(lines[index], after: index > 0 ? lines[index - 1] : "")
    }
    return (causes.suffix(maxOuter).reversed() + [first].compactMap(\.self)).distinct()
  }

  /// Java indents the causes of a suppressed exception with tabs; they are not those of this one.
  private static func isCause(_ line: Substring, after previous: Substring) -> Bool {
    let text = Substring(line.utf8.drop { byte in byte == 0x20 })
    if text.hasPrefix("Caused by: ") || text.hasPrefix("caused by: ") { return true }
    if text.hasPrefix("---> ") || text.hasPrefix("[cause]: ") { return true }
    // Node prints the cause as a property, and lists the attempts of an `AggregateError`.
    return (text.hasPrefix("cause: ") || previous.hasSuffix("[errors]: ["))
      && ErrorReading.parts(of: text).type != nil
  }
}
