import Basics
import LogStream

/// Removes a prefix, and rewrites its name and time in the format of compose and the engine.
struct UnprefixedLines: LineRewriter {
  let prefix: LinePrefix

  func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    if prefix == .pod, LinePrefix.isAnnouncement(line) { return }
    guard let end = prefix.end(in: line) else {
      // Editors cut the blank behind the mark of an empty line.
      let isEmpty = if case .same(let bytes) = prefix { line.count < bytes.count } else { false }
      output.add(isEmpty ? line[0..<0] : line, from: number)
      return
    }
    let name = prefix.named(line).map { line[$0.name].string } ?? ""
    switch prefix {
    case .same, .number: break
    case .file:
      let file = name.lastPathPart ?? name
      ComposePrefix.write(ContainerName.service(from: file), to: output.bytes)
    case .name: ComposePrefix.write(name, to: output.bytes)
    case .pod:
      for byte in "[pod/\(name.replacing(" ", with: "/"))] ".utf8 { output.bytes.append(byte) }
    case .time: return output.add(writeTime(line, end, to: output), from: number)
    }
    output.add(line.dropping(end), from: number)
  }

  /// `<time> <name>  | ` as `<name>  | <time> `; returns the text behind it.
  private func writeTime(_ line: ByteText, _ end: Int, to output: RewrittenLines) -> ByteText {
    let rest = line.dropping(end)
    guard let known = ComposePrefix.parse(rest, blanks: 2) else { return rest }
    ComposePrefix.write(rest[known.name].string, to: output.bytes)
    let text = rest.dropping(known.payload)
    EngineStamp.write(
      InstantParser.dateTime(line, at: 0)?.nanoseconds, before: text, to: output.bytes)
    return text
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

extension EngineStamp {
  /// Writes a time and a blank, unless the text that will follow begins with a stamp.
  static func write(_ time: Int64?, before text: ByteText, to store: ByteStore) {
    guard let time, parse(text, at: 0) == nil else { return }
    write(time, to: store)
    store.append(UInt8(ascii: " "))
  }
}
