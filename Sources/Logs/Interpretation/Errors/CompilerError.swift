import Basics

/// The line in which a compiler refuses a source file, as `go run` or `dotnet run` prints it.
struct CompilerError {
  let path: Substring
  /// The text that begins with the line number.
  let position: Substring
  /// The reason, without the compiler's word for an error.
  let message: Substring

  /// The reason of any compiler's error, and the line with its place, which rustc writes next.
  static func reason(_ line: Substring, before next: Substring?)
    -> (message: Substring, place: Substring)?
  {
    if let error = CompilerError(line) { return (error.message, line) }
    guard line.hasPrefix("error"), let colon = line.range(ofBytes: ": "), let next,
      next.drop(while: \.isWhitespace).hasPrefix("--> ")
    else { return nil }
    return (line[colon.upperBound...], next)
  }

  /// Reads the forms of Go, javac, Maven, the .NET compilers and TypeScript; nil for another line.
  init?(_ line: Substring) {
    let text = line.dropping("[ERROR] ")
    guard
      let end = text.utf8.firstIndex(where: {
        $0 == UInt8(ascii: ":") || $0 == UInt8(ascii: "(") || $0 == 0x20
      }), text.utf8[end] != 0x20
    else { return nil }
    path = text[..<end]
    let isBracketed = text[end...].hasPrefix(":[")
    position = text[end...].dropFirst(isBracketed ? 2 : 1)
    let numbers = position.prefix { $0.isNumber || $0 == ":" || $0 == "," }
    let rest = position[numbers.endIndex...]
    guard numbers.first?.isNumber == true else { return nil }
    if let lead = ["): error ", " - error "].first(where: rest.hasPrefix) {
      // MSBuild ends the line with the project's file.
      let reason = rest.dropFirst(lead.count)
      let project = reason.hasSuffix("proj]") ? reason.ranges(of: " [").last?.lowerBound : nil
      message = reason[..<(project ?? reason.endIndex)]
    } else if path.hasSuffix(".java"), isBracketed, line.hasPrefix("[ERROR] ") {
      message = rest.dropping("] ")
    } else if path.hasSuffix(".java"), rest.hasPrefix(" error: ") {
      message = rest.dropping(" error: ")
    } else if path.hasSuffix(".go"), numbers.count(where: { $0 == ":" }) == 2, rest.first == " " {
      // Go's loggers write the line too, but no column.
      message = rest.dropFirst()
    } else {
      return nil
    }
  }
}
