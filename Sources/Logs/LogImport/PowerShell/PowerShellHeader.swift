import Basics
import LogStream

/// The error record that Windows PowerShell makes of a program's first line on standard error.
///
///     docker : the program's line
///     At line:1 char:1
///     + docker logs api > api.log 2>&1
///     + ~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
///         + CategoryInfo          : NotSpecified: (the program's line:String) [], RemoteException
///         + FullyQualifiedErrorId : NativeCommandError
///
/// Only the second line depends on the user's language. Each line may be wrapped anywhere.
struct PowerShellHeader {
  /// The program's line, or what is left of it where the first line of the file was cut off.
  let message: [UInt8]
  /// PowerShell's own lines below it, unwrapped.
  let remark: [UInt8]
  let wrap: PowerShellWrap

  /// A narrow window makes many lines of a long message.
  static let maxLines: Int = 400
  private static let programs: [StaticString] = [
    "docker", "podman", "nerdctl", "kubectl", "wsl", "ssh",
  ]
  private static let ending = Array("FullyQualifiedErrorId:NativeCommandError".utf8)
  /// The lines above `CategoryInfo` in a header that has lost its first line.
  private static let maxLinesOfRest = 20
  /// `CategoryInfo` repeats at least so many characters of the message's end.
  private static let repeatedLength = 6

  /// The offset of the message in a line that may begin a header.
  static func messageStart(in line: ByteText) -> Int? {
    let start = line.byteOrderMarkLength
    guard programs.contains(where: { line.hasPrefix($0, at: start) }),
      line.hasPrefix(" : ", at: line.firstWordEnd)
    else { return nil }
    return line.firstWordEnd + " : ".utf8.count
  }

  /// Nil unless the lines are a whole header, or one without its first line.
  init?(_ lines: [[UInt8]]) {
    guard Self.withoutBlanks(lines.suffix(6)).suffix(Self.ending.count).elementsEqual(Self.ending),
      let details = lines.firstIndex(where: { $0.starts(with: "    + Cat".utf8) })
    else { return nil }
    let start = lines[0].withUnsafeBytes { Self.messageStart(in: ByteText($0)) }
    guard start != nil || Self.isRestOfHeader(lines[..<details]) else { return nil }
    let longest = lines.dropFirst().map(PowerShellWrap.length).max() ?? 0
    var wrap = PowerShellWrap(longestLine: longest, isWrapped: lines.count - details > 2)
    for index in 1..<details { wrap.observe(lines[index - 1], before: lines[index]) }

    let command = lines.firstIndex { $0.starts(with: "+ ".utf8) } ?? details + 1
    let repeated = Self.withoutBlanks(lines[details...])
    let lineCount = (1..<command).last { count in
      let end = Self.withoutBlanks(lines[..<count].suffix(2)).suffix(Self.repeatedLength)
      return repeated.contains(Array(end) + ":String)".utf8)
    }
    // The position takes at least the one line above the command.
    let position = lineCount ?? max(start == nil ? 0 : 1, command - 1)
    message = Array(lines[..<position].joined().dropFirst(start ?? 0))
    remark = lines[position...].reduce(into: []) { text, line in
      if !text.isEmpty, line.drop(while: \.isBlank).starts(with: "+ ".utf8) { text.append(0x0A) }
      text += line
    }
    self.wrap = wrap
  }

  /// Whether a few lines lead to a command that runs one of the programs.
  private static func isRestOfHeader(_ lines: ArraySlice<[UInt8]>) -> Bool {
    guard lines.count <= maxLinesOfRest,
      let command = lines.firstIndex(where: { $0.starts(with: "+ ".utf8) }), command > 0
    else { return false }
    return lines[command].withUnsafeBytes { bytes in
      programs.contains { program in ByteText(bytes).hasPrefix(program, at: 2) }
    }
  }

  private static func withoutBlanks(_ lines: ArraySlice<[UInt8]>) -> [UInt8] {
    lines.joined().filter { !$0.isBlank }
  }
}
