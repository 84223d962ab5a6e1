import Basics
import LogStream

/// Removes a prefix, and rewrites its name and time in the format of compose and the engine.
struct UnprefixedLines: LineRewriter {
  let prefix: LinePrefix

  func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    guard let end = prefix.end(in: line) else {
      // Editors cut the blank behind the mark of an empty line.
      let isEmpty = if case .same(let bytes) = prefix { line.count < bytes.count } else { false }
      output.add(isEmpty ? line[0..<0] : line, from: number)
      return
    }
    let name = prefix.name(in: line).map { line[$0].string } ?? ""
    switch prefix {
    case .same, .number: break
    case .file:
      let file = name.lastPathPart ?? name
      ComposePrefix.write(ContainerName.service(from: file), to: output.bytes)
    case .name: ComposePrefix.write(name, to: output.bytes)
    case .pod:
      for byte in "[pod/\(name.replacing(" ", with: "/"))] ".utf8 { output.bytes.append(byte) }
    case .time: writeTime(line, end, to: output)
    }
    output.bytes.append(prefix == .time ? payload(line.dropping(end)) : line.dropping(end))
    output.endLine(from: number)
  }

  /// `<time> <name>  | ` as `<name>  | <time> `.
  private func writeTime(_ line: ByteText, _ end: Int, to output: RewrittenLines) {
    let rest = line.dropping(end)
    guard let known = ComposePrefix.parse(rest, blanks: 2) else { return }
    ComposePrefix.write(rest[known.name].string, to: output.bytes)
    guard EngineStamp.parse(rest, at: known.payload) == nil,
      let time = InstantParser.dateTime(line, at: 0)?.nanoseconds
    else { return }
    EngineStamp.write(time, to: output.bytes)
    output.bytes.append(UInt8(ascii: " "))
  }

  private func payload(_ line: ByteText) -> ByteText {
    line.dropping(ComposePrefix.parse(line, blanks: 2)?.payload ?? 0)
  }
}

extension ComposePrefix {
  /// Writes a name as compose does before a line; what compose allows in no name becomes a dash.
  static func write(_ name: String, to store: ByteStore) {
    var isEmpty = true
    for byte in name.utf8.prefix(255) where !isEmpty || byte.isAlphanumeric {
      store.append(isNameByte(byte) ? byte : UInt8(ascii: "-"))
      isEmpty = false
    }
    for byte in (isEmpty ? "unknown  | " : "  | ").utf8 { store.append(byte) }
  }
}
