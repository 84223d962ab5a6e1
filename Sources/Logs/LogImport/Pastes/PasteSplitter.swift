import LogStream

/// Classifies each line of a paste, without lookahead.
struct PasteSplitter {
  /// The class of a line.
  enum Role {
    /// A line with compose's prefix, or one that belongs between such lines.
    case prefixed
    /// A line of the section's log.
    case log
    /// An error message of compose or the engine.
    case message
    case build
    /// A row of `docker ps`.
    case listing
    /// A line of a file or an engine response.
    case document
    /// Prose, or the output of an unknown program.
    case text
    /// Progress of compose or the engine.
    case progress
    /// A prompt, a fence or a line of a CI runner.
    case skipped
  }

  /// A line without the paste's markup; valid until the next call of `take`.
  typealias Line = (role: Role, text: ByteText)

  private(set) var section: PasteSection
  /// Changes with each command and fence.
  private(set) var sectionNumber = 0

  private let style: PasteStyle
  private var fence: MarkdownFence?
  /// Whether the previous line closed a fence; it may have had text of that section.
  private var isFenceClosing = false
  /// An unfinished command: continued by a backslash, or in the header of a CI step.
  private var pending: String?
  private var isInScript = false
  /// Whether the session's prompts are distinct; nil before the first one.
  private var hasDistinctPrompts: Bool?
  private var previous = Role.skipped
  private var previousLength = 0
  private var isSectionEmpty = true
  private var composeTraceback = ComposeTraceback()
  private let cleaned = ByteStore()
  private let rewritten = ByteStore()

  private static let maxCommandBytes = 8000
  /// No terminal wraps lines at fewer columns.
  private static let minWrapWidth = 60

  init(_ style: PasteStyle) {
    self.style = style
    switch style.kind {
    case .plain, .journal: section = PasteSection(content: .log)
    case .job: section = PasteSection(content: .step)
    case .session, .markdown: section = PasteSection(content: .prose)
    case .compose: section = PasteSection(content: .prose, expectsPrefixes: true)
    }
  }

  /// Takes the next line, without its newline.
  mutating func take(_ raw: ByteText) -> Line {
    var text = PasteLine.cleaned(raw, in: cleaned)
    if style.isQuoted { text = PasteLine.unquoted(text) }
    let line: Line =
      switch style.kind {
      case .job: takeOfJob(text)
      case .journal: takeOfJournal(text)
      case .markdown: takeOfMarkdown(text)
      case .session, .compose, .plain: takeOfTerminal(text)
      }
    (previous, previousLength) = (line.role, line.text.count)
    if line.role != .skipped, line.role != .progress { isSectionEmpty = false }
    return line
  }

  private mutating func begin(_ next: PasteSection) {
    section = next
    sectionNumber += 1
    (previous, isSectionEmpty) = (.skipped, true)
  }

  // MARK: Surroundings

  private mutating func takeOfMarkdown(_ line: ByteText) -> Line {
    if isFenceClosing { begin(PasteSection(content: .prose)) }
    isFenceClosing = false
    var text = line
    if fence == nil, let opening = MarkdownFence(line) {
      (fence, pending, hasDistinctPrompts) = (opening, nil, nil)
      begin(PasteSection(content: opening.isCode ? .code : .log))
      guard let start = opening.textStart else { return (.skipped, line) }
      text = line.dropping(start)
    } else if let fence {
      text = fence.unindented(line)
    }
    guard let fence else {
      if line.isMarkdownHeading || line.hasPrefix("</") {
        begin(PasteSection(content: .prose))
        return (.text, line)
      }
      // The output of a command outside of a fence ends with its paragraph.
      if line.isBlank { section.content = .prose }
      return takeOfTerminal(line)
    }
    if let last = fence.textBeforeEnd(text) {
      (self.fence, isFenceClosing) = (nil, true)
      guard !last.isBlank else { return (.skipped, line) }
      text = last
    }
    // A compose file or a Dockerfile in a fence without a language.
    if text.hasPrefix("services:") || isSectionEmpty && text.hasPrefix("FROM ")
      || isSectionEmpty && text.hasPrefix("version:")
    {
      section.content = .document
    }
    return takeOfTerminal(text)
  }

  private mutating func takeOfJob(_ line: ByteText) -> Line {
    switch JobLine(line) {
    case .output(let text):
      guard isInScript else { return takeOfTerminal(text) }
      if text.hasPrefix("shell: ") || text.equals("with:") { endScript() } else { extend(text) }
    case .command(let text): run(text.string(limit: Self.maxCommandBytes)[...])
    case .scriptStart: (isInScript, pending) = (true, "")
    case .groupEnd:
      endScript()
      isInScript = false
    case .stepEnd: begin(PasteSection(content: .step))
    case .marker: break
    }
    return (.skipped, line)
  }

  private mutating func endScript() {
    if let script = pending.take() { run(script[...]) }
  }

  /// Takes a line such as `Nov 23 00:21:19 box docker[812]: web-1  | Traceback …`.
  private mutating func takeOfJournal(_ line: ByteText) -> Line {
    guard let tag = SyslogHeader.tag(line) else {
      return (line.hasPrefix("-- ") ? .skipped : .log, line)
    }
    let text = line.dropping(tag.text)
    var (name, payload) = (PasteLine.journalContainer(line, tag), text)
    if name == nil, let prefix = PasteLine.prefix(text, isExpected: section.expectsPrefixes) {
      (name, payload) = (text[prefix.name], text.dropping(prefix.payload))
    }
    guard let name else {
      if ComposeExit(text) != nil { return (.prefixed, text) }
      if let role = status(text) { return (role, text) }
      // systemd's messages about units concern no service of the stack.
      return (line[tag.name].equals("systemd") ? .skipped : .log, line)
    }
    rewritten.removeAll()
    ComposePrefix.write(name.string, to: rewritten)
    EngineStamp.write(tag.time, before: payload, to: rewritten)
    rewritten.append(payload)
    return (.prefixed, rewritten.text)
  }

  // MARK: Commands

  private mutating func takeOfTerminal(_ line: ByteText) -> Line {
    if pending != nil {
      extend(line)
    } else if let command = command(in: line) {
      pending = ""
      Array(command.utf8).withUnsafeBytes { extend(ByteText($0)) }
    } else {
      return classify(line)
    }
    if !line.hasSuffix("\\") { endScript() }
    return (.skipped, line)
  }

  private mutating func extend(_ line: ByteText) {
    guard let script = pending, script.utf8.count < Self.maxCommandBytes else { return }
    // The shell prompts with `> ` for the rest of a command.
    let text = PasteLine.unquoted(line).string(limit: Self.maxCommandBytes)
    pending = script + (text.hasSuffix("\\") ? text.dropLast() + " " : text + ";")
  }

  /// The command that was typed in a line; nil for a line of output.
  private mutating func command(in line: ByteText) -> Substring? {
    if isSectionEmpty, fence != nil || sectionNumber == 0, line.hasPrefix("docker") {
      let bare = line.string(limit: Self.maxCommandBytes)[...]
      if ShellCommand(bare).isEngineCommand { return bare }
    }
    guard let prompt = ShellPrompt(line) else { return nil }
    if !prompt.isDistinct {
      let command = ShellCommand(prompt.command)
      let isInSession = hasDistinctPrompts == false || style.kind == .job
      let isTyped =
        command.isEngineCommand
        ? hasDistinctPrompts != true || !section.isVerbatim
        : isInSession && (command.isKnown || !section.isVerbatim || prompt.command.isEmpty)
          || isSectionEmpty && !section.isVerbatim && style.kind != .plain
      // In a file, `# docker compose up` is a comment.
      let isComment = line.hasPrefix("#") && [.code, .document].contains(section.content)
      guard isTyped, !isComment || hasDistinctPrompts == false else { return nil }
    }
    hasDistinctPrompts = hasDistinctPrompts == true || prompt.isDistinct
    return prompt.command
  }

  private mutating func run(_ line: Substring) {
    let command = ShellCommand(line)
    var output = command.output
    if style.kind == .job, !command.isKnown || command.isScript && output.content != .log {
      output.content = .step
    }
    begin(output)
  }

  // MARK: Output

  private mutating func classify(_ line: ByteText) -> Line {
    if section.isVerbatim, section.content == .log {
      // The engine could not give the log: `Error: No such container: x`.
      let isEngineError =
        line.hasPrefix("Error response from daemon") || line.hasPrefix("Error: No s")
      return (isSectionEmpty && isEngineError ? .text : .log, line)
    }
    if let prefix = PasteLine.prefix(line, isExpected: section.expectsPrefixes) {
      return (.prefixed, padded(line, prefix))
    }
    if PasteLine.isListingHeader(line) || previous == .listing && PasteLine.isListingRow(line) {
      return (.listing, line)
    }
    guard section.content != .document else { return (.document, line) }
    if ComposeExit(line) != nil, section.expectsPrefixes || previous == .prefixed {
      return (.prefixed, line)
    }
    if composeTraceback.contains(next: line) { return (.message, line) }
    if let role = status(line) { return (role, line) }
    if previous == .build { return (.build, line) }
    if previous == .prefixed, isWrapped(line) { return (.prefixed, line) }
    return (plainRole(line), line)
  }

  private mutating func status(_ line: ByteText) -> Role? {
    if style.kind == .compose, StatusLine.beginsBuild(line) { section.expectsStatus = true }
    guard let status = StatusLine(line, isExpected: section.expectsStatus) else { return nil }
    // A program may print an error of the engine; only compose prints progress.
    if status == .progress { section.expectsStatus = true }
    if line.hasPrefix("Attaching to ") || line.hasPrefix("WARN[") { section.expectsPrefixes = true }
    return status == .progress ? .progress : status == .message ? .message : .build
  }

  /// Whether a line is the rest of the previous one, which a terminal broke.
  private func isWrapped(_ line: ByteText) -> Bool {
    style.kind != .job && !line.isEmpty && previousLength + line.firstWordEnd >= Self.minWrapWidth
  }

  private mutating func plainRole(_ line: ByteText) -> Role {
    switch section.content {
    case .log: return .log
    case .document: return .document
    case .step: return .text
    case .prose:
      let isLog = previous == .log && !line.isBlank || PasteLine.isLog(line)
      // After the pull of `docker run` or the progress of `compose run` comes program output.
      return isLog || section.expectsStatus && style.kind == .compose ? .log : .text
    case .code, .messages:
      let isComposeMessage = line.hasPrefix("ERROR: ") || line.hasPrefix("WARNING: ")
      if PasteLine.isLog(line), section.content == .code || !isComposeMessage {
        section.content = .log
        return .log
      }
      return section.content == .code ? .document : .message
    }
  }

  /// The line with two blanks before the bar, by which the reader knows a prefix.
  private func padded(_ line: ByteText, _ prefix: ComposePrefix) -> ByteText {
    let end = prefix.name.upperBound
    guard line.byte(end + 1) == UInt8(ascii: "|") else { return line }
    rewritten.removeAll()
    rewritten.append(line[0..<(end + 1)])
    rewritten.append(line.dropping(end))
    return rewritten.text
  }
}
