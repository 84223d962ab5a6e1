import Basics

/// Compose's line about the end of a container: `api-1 exited with code 3`.
///
/// `api-1 has been recreated` is an end with status 0.
package struct ComposeExit {
  package let name: String
  package let status: Int

  /// Nil for any other line.
  package init?(_ line: ByteText) {
    let words: StaticString = " exited with code "
    let isRecreated = line.hasSuffix(" has been recreated")
    guard let end = line[0..<400].firstIndex(of: isRecreated ? " has been " : words) else {
      return nil
    }
    // Compose first goes back to the start of the line, to erase its menu.
    let plain = ByteStore(capacity: 400)
    TerminalCodes.append(line[0..<end], to: plain)
    let front = plain.text.string.split(whereSeparator: \.isWhitespace)
    let rest = line.dropping(end + words.utf8CodeUnitCount)
    guard front.count == 1,
      let status = isRecreated ? 0 : Int(rest.string(limit: rest.end(from: 0, while: \.isDigit)))
    else { return nil }
    (name, self.status) = (String(front[0]), status)
  }

  package var level: Level? { status == 0 ? nil : .error }

  /// The container that ended; some versions of compose name the project here, and not in prefixes.
  package func container(among containers: some Sequence<String>) -> String? {
    containers.filter { name == $0 || name.hasSuffix("-" + $0) || name.hasSuffix("_" + $0) }
      .max { $0.utf8.count < $1.utf8.count }
  }
}
