import Basics

/// Secrets among the arguments of programs, on a command line or in a list of words.
extension SecretScanner {
  /// The password argument of a known program whose name begins at `start`:
  /// `test: redis-cli -a redpass ping`.
  func argument(ofProgramAt start: Int) -> SecretSpan? {
    let end = bytes.run(from: start, limit: 18) { $0.isTokenByte }
    if end - start == 4, bytes.has("echo ", at: start) { return piped(after: end) }
    guard let program = ProgramArguments.of(bytes[start..<end]) else { return nil }
    return secret(among: words(after: end), of: program).flatMap { span($0, .password) }
  }

  /// The value of an option that names a secret, also as the next item of a list:
  /// `--token abc123def`.
  func flag(at dash: Int) -> SecretSpan? {
    guard !bytes.at(dash - 1).isTokenByte else { return nil }
    let start = bytes.run(from: dash, limit: 2) { $0 == UInt8(ascii: "-") }
    let end = bytes.run(from: start, limit: 48, while: \.isNameByte)
    // Unknown programs take `-p`, too: `useradd -p Lantern91HVR0 deploy`.
    if bytes.has("-p ", at: dash), let word = words(after: end, max: 1).first,
      SecretValues.isStrong(bytes[word]), bytes[word].contains(where: \.isUpper),
      !bytes[word].contains(where: { $0.isOne(of: ":${") })
    {
      return span(word, .password)
    }
    // And `-u` with a user and a password: `lftp -u backup,Cobalt28Qo5u`.
    if bytes.has("-u ", at: dash)
      || bytes.has("--user", at: dash) && end == dash + 6 && bytes.at(end).isOne(of: " =")
    {
      let stop = wordEnd(from: end + 1)
      guard let mark = bytes[(end + 1)..<stop].firstIndex(where: { $0.isOne(of: ":,%") }),
        SecretValues.isStrong(bytes[(mark + 1)..<stop])
      else { return nil }
      return span((mark + 1)..<stop, .password)
    }
    guard bytes.at(start).isLetter, start == dash + 2 || end - start > 4,
      let hint = SecretNames.hint(of: bytes[start..<end]),
      let span = optionValue(after: end, kind: hint.kind),
      hint.isCertain || SecretValues.mayBeKey(bytes[span.range])
    else { return nil }
    // In `-pmypassword shop` the word itself is the password.
    let isOption = start == dash + 2 || !bytes.has("p", at: start) || bytes.has("pass", at: start)
    return isOption && !(hint.isQualified && SecretValues.isQuantity(bytes[span.range]))
      ? span : nil
  }

  /// The word after an option, unless it is the next option, a path or prose:
  /// `use --password to give one`.
  func optionValue(after end: Int, kind: SecretKind) -> SecretSpan? {
    guard let word = words(after: end, max: 1).first, !SecretValues.isPath(bytes[word]),
      !ReadableText.isSourceLocation(bytes[word])
    else {
      return nil
    }
    let isQuoted = bytes.at(word.lowerBound - 1).isQuote
    guard !bytes.has("--", at: word.lowerBound),
      isQuoted || !bytes[word.lowerBound].isOne(of: "-=") && !SecretValues.isRemark(bytes[word])
    else { return nil }
    return span(word, kind)
  }

  /// The word, or the part of one, in which a program takes its password.
  private func secret(among words: [Range<Int>], of program: ProgramArguments) -> Range<Int>? {
    if let verb = program.verb, !words.contains(where: { bytes[$0].elementsEqual(verb.utf8) }) {
      return nil
    }
    for (index, word) in words.enumerated() {
      let text = bytes[word]
      let next = index + 1 < words.count ? words[index + 1] : nil
      if program.options.contains(where: { text.elementsEqual($0.utf8) }) { return next }
      for prefix in program.prefixes where text.starts(with: prefix.utf8) {
        let rest = (word.lowerBound + prefix.utf8.count)..<word.upperBound
        if let quoted = string(at: rest.lowerBound), quoted.isClosed, !rest.isEmpty {
          return quoted.content
        }
        // `-protocol` is an option of its own.
        if rest.count > 2, !bytes.has("rotocol", at: rest.lowerBound) { return rest }
      }
      for option in program.pairs where text.starts(with: option.utf8) {
        let rest = (word.lowerBound + option.utf8.count)..<word.upperBound
        let pair = rest.isEmpty ? next : rest
        guard let pair, let mark = bytes[pair].firstIndex(of: program.separator) else { continue }
        return (mark + 1)..<pair.upperBound
      }
      for positional in program.positionals where text.elementsEqual(positional.after.utf8) {
        let others = words[(index + 1)...].filter { bytes[$0.lowerBound] != UInt8(ascii: "-") }
        if others.count >= positional.number { return others[positional.number - 1] }
      }
    }
    return nil
  }

  /// The text that `echo` pipes to a program which reads a password:
  /// `echo 'backup:thistle03' | chpasswd`.
  private func piped(after end: Int) -> SecretSpan? {
    let pipe = bytes.run(from: end, limit: 512) { $0 != UInt8(ascii: "|") && $0 != 0x0a }
    guard bytes.has("|", at: pipe),
      let word = words(after: end).last(where: { $0.lowerBound < pipe })?.clamped(to: end..<pipe)
    else { return nil }
    let line = bytes.run(from: pipe, limit: 120) { $0 != 0x0a }
    let reader = String(decoding: bytes[pipe..<line], as: UTF8.self)
    guard ["--password-stdin", "sudo -S", "chpasswd", "--stdin"].contains(where: reader.contains)
    else { return nil }
    let mark = reader.contains("chpasswd") ? bytes[word].firstIndex(of: UInt8(ascii: ":")) : nil
    return span((mark.map { $0 + 1 } ?? word.lowerBound)..<word.upperBound, .password)
  }

  /// The arguments after a name that ends at `end`: up to the end of a shell command, or the items
  /// of a JSON or YAML list.
  func words(after end: Int, max: Int = 32) -> [Range<Int>] {
    let close =
      string(at: end) == nil ? end : bytes.run(from: end, limit: 8, while: \.isBackslash) + 1
    let isSpacedList = close > end && bytes.at(close) == 0x20 && string(at: close + 1) != nil
    if bytes.has(",", at: close) || bytes.at(close).isLineEnd || isSpacedList {
      return listedWords(from: close, max: max)
    }
    var words: [Range<Int>] = []
    var index = end
    while words.count < max, let word = shellWord(after: index) {
      if !word.range.isEmpty { words.append(word.range) }
      // A list of settings is one argument: `cn=admin,dc=example`.
      let isList = bytes.has(",", at: word.end) && opensSetting(at: word.end + 1)
      index =
        isList ? bytes.run(from: word.end, limit: 512) { !$0.isSpace && !$0.isQuote } : word.end
    }
    return words
  }

  /// The items of a list from an index between two of them:
  /// `["redis-server", "--requirepass", "foo2"]`.
  func listedWords(from start: Int, max: Int) -> [Range<Int>] {
    var words: [Range<Int>] = []
    var index = start
    for _ in 0..<max {
      var first = bytes.run(from: index, limit: 200) { $0.isSpace || $0 == UInt8(ascii: ",") }
      let gap = bytes[min(index, bytes.count)..<min(first, bytes.count)]
      let hasComma = gap.contains(UInt8(ascii: ","))
      let isYAMLItem = gap.contains(0x0a) && bytes.has("- ", at: first)
      if isYAMLItem { first += 2 }
      guard !gap.isEmpty, isYAMLItem || hasComma || !gap.contains(0x0a) else { break }
      let isBare = isYAMLItem || hasComma && !gap.contains(0x0a) && !bytes.at(index - 1).isQuote
      guard let word = isBare || string(at: first) != nil ? word(at: first) : nil,
        !bytes.has(":", at: word.end), !isYAMLItem || !bytes.has(": ", at: word.end - 1)
      else { break }
      if !word.range.isEmpty { words.append(word.range) }
      index = word.end
    }
    return words
  }

  /// The next word of a shell command, also after a line continuation.
  private func shellWord(after index: Int) -> (range: Range<Int>, end: Int)? {
    var start = bytes.run(from: index, limit: 64, while: \.isBlank)
    if bytes.has("\\\n", at: start) {
      start = bytes.run(from: start + 2, limit: 64, while: \.isBlank)
    }
    return start > index && !bytes.at(start).isOne(of: "|;&)") ? word(at: start) : nil
  }

  /// A word without its quotes, and the index after it.
  private func word(at start: Int) -> (range: Range<Int>, end: Int)? {
    if let text = string(at: start) {
      return bytes[text.content].contains(0x0a) ? nil : (text.content, text.end)
    }
    // `-p'two words'` is one word.
    if bytes.has("-", at: start), bytes.at(start + 1).isLetter, let text = string(at: start + 2),
      text.isClosed, !bytes.at(text.content.lowerBound).isOne(of: ", ]")
    {
      return (start..<text.end, text.end)
    }
    let end = wordEnd(from: start)
    return end > start ? (start..<end, end) : nil
  }
}
