import LogStream

/// The format of a paste, which is a text with more in it than one log.
package struct PasteStyle: Equatable, Sendable {
  enum Kind: Equatable, Sendable {
    /// Commands with their output.
    case session
    /// Compose's output, behind progress lines or any other preamble.
    case compose
    /// An issue or a message with fenced blocks.
    case markdown
    /// The log of a CI job.
    case job
    /// The host's journal, with lines of containers in it.
    case journal
    /// A stream that began as a plain log.
    case plain
  }

  var kind: Kind
  /// Whether every line starts with `>`.
  var isQuoted = false

  /// Whether text outside of fences is prose, so that the paste is never a log as a whole.
  package var isMarkdown: Bool { kind == .markdown }

  /// Whether it is the output of compose alone.
  package var isComposeOutput: Bool { kind == .compose && !isQuoted }

  /// The number of prefixed lines that marks compose output even after a log-like preamble.
  private static let minRun = 8

  /// The style of what compose prints.
  package static let composeOutput: PasteStyle = PasteStyle(.compose)

  init(_ kind: Kind) { self.kind = kind }

  /// Detects a paste by its first 64 KiB; nil for a log alone, which most inputs are.
  package init?(head: [UInt8], path: String = "") {
    let found = head.withUnsafeBytes { bytes -> PasteStyle? in
      let text = ByteText(bytes)[0..<FormatSniffer.window]
      // A log with the engine's timestamps is one container's, whatever it contains.
      guard EngineStamp.parse(text, at: 0) == nil, !JSONFileLine.looksLikeOne(text) else {
        return nil
      }
      let format = FormatSniffer.sniff(text)
      guard format.binary == nil, format.refusal == nil,
        format.wrapper == nil || format.wrapper == .syslog
      else { return nil }
      let store = ByteStore(capacity: text.count)
      return withExtendedLifetime(store) {
        var lines = Self.lines(of: text, in: store)
        let isQuoted = lines.count >= 3 && lines.allSatisfy { $0.hasPrefix(">") }
        if isQuoted { lines = lines.map(PasteLine.unquoted) }
        let kind =
          format.wrapper == .syslog
          ? Self.journal(lines) : Self.kind(lines, isMarkdownFile: path.hasSuffix(".md"))
        var style = kind.map(PasteStyle.init)
        style?.isQuoted = isQuoted
        return style
      }
    }
    guard let found else { return nil }
    self = found
  }

  /// The cleaned lines that are not blank; they point into `store`.
  private static func lines(of text: ByteText, in store: ByteStore) -> [ByteText] {
    let scratch = ByteStore()
    var ranges: [Range<Int>] = []
    for raw in text.lines {
      let line = PasteLine.cleaned(raw, in: scratch)
      guard !line.isBlank else { continue }
      ranges.append(store.count..<(store.count + line.count))
      store.append(line)
    }
    return ranges.map { store.text[$0] }
  }

  private static func kind(_ lines: [ByteText], isMarkdownFile: Bool) -> Kind? {
    guard !lines.isEmpty else { return nil }
    if isMarkdown(lines, isMarkdownFile: isMarkdownFile) { return .markdown }
    if lines.contains(where: { $0[0..<300].contains("##[") && JobLine.isRunnerMarker($0) })
      || lines.prefix(5).contains(where: JobLine.isRunnerMarker)
    {
      return .job
    }
    if isSession(lines) { return .session }
    return isCompose(lines) ? .compose : nil
  }

  /// Whether there is a fence behind prose, or a heading in a `.md` file: `### Describe the bug`.
  private static func isMarkdown(_ lines: [ByteText], isMarkdownFile: Bool) -> Bool {
    guard let fence = lines.firstIndex(where: { MarkdownFence($0) != nil }) else {
      return isMarkdownFile && lines.contains(where: \.isMarkdownHeading)
    }
    if isMarkdownFile || fence == 0 || lines[0].isMarkdownHeading { return true }
    // Programs log Markdown, too, such as the answers of a language model.
    return !lines[..<fence].contains(where: PasteLine.isLog)
      && lines[(fence + 1)...].contains { MarkdownFence(lines[fence])?.textBeforeEnd($0) != nil }
  }

  /// Whether there is a prompt such as `me@box:~/shop$`, or a `docker ps` table beside other text.
  private static func isSession(_ lines: [ByteText]) -> Bool {
    if lines[0].hasPrefix("docker"), ShellCommand(lines[0].string(limit: 2000)[...]).isEngineCommand
    {
      return true
    }
    return lines.indices.contains { index in
      if PasteLine.isListingHeader(lines[index]) {
        // A table alone is no paste.
        return index == 0
          ? !lines.dropFirst().allSatisfy(PasteLine.isListingRow)
          : lines[index].contains("IMAGE")
      }
      guard let prompt = ShellPrompt(lines[index]) else { return false }
      let command = ShellCommand(prompt.command)
      // The error messages of images suggest `$ docker run …`.
      let isSuggestion = command.output.content == .log && command.output.expectsStatus
      return prompt.isDistinct
        || command.isEngineCommand
          && (index == 0 || !isSuggestion || command.output.expectsPrefixes)
    }
  }

  /// Whether prefixed lines are mixed with others, such as ` Container shop-web-1  Created`.
  private static func isCompose(_ lines: [ByteText]) -> Bool {
    // The lines of containers may follow a build of any length.
    if StatusLine.areStartOfBuild(lines) { return true }
    guard let start = lines.firstIndex(where: { PasteLine.prefix($0, isExpected: true) != nil })
    else { return areProgress(lines) }
    let prefixes = lines[start...].map { PasteLine.prefix($0, isExpected: true) }
    let others = zip(lines[start...], prefixes).filter { $1 == nil && ComposeExit($0) == nil }
    let preamble = lines[..<start].filter { !$0.hasPrefix("Attaching to ") }
    if (preamble + others.map(\.0)).contains(where: { StatusLine($0, isExpected: false) != nil }) {
      return true
    }
    // A single blank before the bar is too common, unless compose announced the containers.
    let minWidth = preamble.count < start ? 2 : 4
    let count = prefixes.count { prefix in
      prefix.map { $0.payload - $0.name.upperBound >= minWidth } ?? false
    }
    let isCredible = zip(lines[start...], prefixes).contains { line, prefix in
      guard let prefix else { return false }
      return ComposePrefix.isReplica(line[prefix.name])
        && prefix.payload - prefix.name.upperBound > 3
        || PasteLine.isLog(line.dropping(prefix.payload))
    }
    guard isCredible, count * 2 > others.count * 3 else { return false }
    let isNearlyAll = count >= (preamble.count + others.count) * 9
    guard !preamble.isEmpty else { return !isNearlyAll && HardWrap(of: lines) == nil }
    // Copying often begins behind the prefix of the first line.
    return preamble.contains(where: PasteLine.isLog) ? count >= minRun && !isNearlyAll : true
  }

  /// Whether lines begin with the progress of Compose, or mostly are that, as during a long pull.
  private static func areProgress(_ lines: [ByteText]) -> Bool {
    let start = lines.prefix(minRun).firstIndex { StatusLine($0, isExpected: false) == .progress }
    guard let start else { return false }
    return start == 0 || 2 * lines.count { StatusLine($0, isExpected: true) != nil } > lines.count
  }

  /// The journal is a paste if compose ran as a unit, or container lines are mixed with the host's.
  private static func journal(_ lines: [ByteText]) -> Kind? {
    var (hasHost, hasContainer) = (false, false)
    for line in lines {
      guard let tag = SyslogHeader.tag(line) else { continue }
      let name = line[tag.name]
      if PasteLine.journalContainer(line, tag) != nil {
        hasContainer = true
      } else if PasteLine.prefix(line.dropping(tag.text), isExpected: false) != nil
        || line.hasPrefix("Attaching to ", at: tag.text)
      {
        return .journal
      }
      if name.equals("systemd") || name.equals("dockerd") { hasHost = true }
    }
    return hasHost && hasContainer ? .journal : nil
  }
}
