import Basics

/// Lines that a log shipper or the engine's API wrapped in JSON of its own.
package enum WrappedJSON {
  /// Detects the wrapper of a line by its keys or its prefix.
  ///
  /// `{"Line":"one","Source":"stderr","Timestamp":"2026-11-23T00:00:01.5Z"}` is the engine's.
  package static func detect(_ line: ByteText) -> ContainerFormat? {
    if line.byte(0) == UInt8(ascii: "{") {
      if line.contains("\"__REALTIME_TIMESTAMP\"") { return .journaldJSON }
      if line.contains("\"short_message\""), line.contains("\"version\"") { return .gelf }
      if line.contains("\"Line\":"), line.contains("\"Source\":") { return .engineJSON }
      if line.contains("\"labels\":{"), line.contains("\"line\":") { return .loki }
      return isFluentd(line) ? .fluentd : nil
    }
    if line.hasPrefix("[pod/") { return .kubectlPrefix }
    if line.contains("\t{"), isFluentd(line) { return .fluentd }
    if SyslogHeader.tag(line) != nil { return .syslog }
    return LokiLine.parse(line)?.hasLabels == true ? .loki : nil
  }

  /// Whether a line has the keys of the fluentd driver:
  /// `{"log":"two","container_name":"/web","source":"stderr"}`.
  private static func isFluentd(_ line: ByteText) -> Bool {
    line.contains("\"container_name\":\"") && line.contains("\"log\":\"")
      && (line.contains("\"source\":\"std") || line.contains("\"container_id\":\""))
  }
}

extension LineIntake {
  /// Unwraps and accepts a line; false if it is not in the format.
  func acceptWrapped(
    _ line: FramedLine, _ format: ContainerFormat, _ body: (Record) -> Void
  ) -> Bool {
    switch format {
    case .kubectlPrefix: return acceptKubectl(line, body)
    case .syslog: return acceptSyslog(line, body)
    case .loki where line.text.byte(0) != UInt8(ascii: "{"): return acceptLoki(line, body)
    default: break
    }
    guard let open = line.text.firstIndex(of: UInt8(ascii: "{")), open < 256 else { return false }
    let object = line.text.dropping(open)
    guard fieldTable.read(json: object) else { return false }
    var frame = BinaryFrame(text: object[0..<0])
    if open > 0 { frame.time = InstantParser.dateTime(line.text, at: 0)?.nanoseconds }
    let hasText =
      switch format {
      case .journaldJSON: readJournal(line, &frame)
      case .gelf: readGELF(&frame)
      case .engineJSON: readEngine(&frame)
      case .loki: readLoki(&frame)
      default: readFluentd(&frame)
      }
    guard hasText else { return false }
    count(format)
    acceptFrame(frame, line, body)
    return true
  }

  private func readJournal(_ line: FramedLine, _ frame: inout BinaryFrame) -> Bool {
    guard fields.index(of: "__REALTIME_TIMESTAMP") != nil else { return false }
    for index in 0..<fields.count {
      JournalField.apply(fields.name(at: index), fields.value(at: index), to: &frame)
    }
    JournalField.finish(&frame)
    guard let index = fields.index(of: "MESSAGE") else { return false }
    let value = fields.value(at: index)
    switch fields[range: index].kind {
    case .nested:
      unescaped.removeAll()
      JournalBytes.append(value, to: unescaped)
      frame.text = unescaped.text
    case .literal:
      // `null`: journalctl leaves out what is longer than 4096 bytes.
      tally.addDamage(
        offset: line.offset, length: 0,
        "message of more than 4096 bytes left out: collect with journalctl -o json --all")
      frame.text = value[0..<0]
    default: frame.text = value
    }
    return true
  }

  private func readGELF(_ frame: inout BinaryFrame) -> Bool {
    guard let text = fields["full_message"] ?? fields["short_message"] else { return false }
    frame.text = text
    frame.time = fields["timestamp"].flatMap { InstantParser.epoch($0) }
    let name = fields["_container_name"] ?? fields["container_name"]
    frame.container = name ?? fields["host"]
    frame.severity = fields["level"].flatMap { SyslogSeverity.number($0) }
    frame.isFromEngine = name != nil || fields["_container_id"] != nil
    frame.applySeverity()
    return true
  }

  private func readEngine(_ frame: inout BinaryFrame) -> Bool {
    guard let text = fields["Line"] else { return false }
    frame.text = text.dropping(last: "\n")
    frame.time = fields["Timestamp"].flatMap { InstantParser.dateTime($0, at: 0)?.nanoseconds }
    frame.stream = fields["Source"].flatMap(Self.stream)
    frame.isPartial = fields["MetaData"].map { !$0.contains("\"Last\":true") } ?? false
    return true
  }

  private func readLoki(_ frame: inout BinaryFrame) -> Bool {
    guard let text = fields["line"] else { return false }
    frame.text = text
    frame.time = fields["timestamp"].flatMap { FieldRole.instant($0) }
    guard let labels = fields["labels"] else { return true }
    frame.container = LokiLine.container(labels, mark: "\":\"")
    return true
  }

  private func readFluentd(_ frame: inout BinaryFrame) -> Bool {
    guard let text = fields["log"] ?? fields["message"] else { return false }
    frame.text = text.dropping(last: "\n")
    frame.container = fields["container_name"]
    let time = fields["time"] ?? fields["@timestamp"] ?? fields["date"]
    frame.time = frame.time ?? time.flatMap { FieldRole.instant($0) }
    frame.stream = (fields["source"] ?? fields["stream"]).flatMap(Self.stream)
    frame.isLastPiece = fields["partial_last"]?.equals("true") == true
    frame.isPartial = fields["partial_message"]?.equals("true") == true && !frame.isLastPiece
    return true
  }

  private static func stream(named name: ByteText) -> Record.Stream? {
    name.equals("stderr") ? .standardError : name.equals("stdout") ? .standardOutput : nil
  }

  /// Accepts a line with the prefix `[pod/weaviate-0/web] `; pod and container together are its
  /// name.
  private func acceptKubectl(_ line: FramedLine, _ body: (Record) -> Void) -> Bool {
    guard line.text.hasPrefix("[pod/"), let close = line.text.firstIndex(of: "] "), close < 512
    else { return false }
    count(.kubectlPrefix)
    acceptStamped(
      line, from: close + 2, directory.container(named: line.text[5..<close]), stampedFormat: nil,
      body)
    return true
  }

  /// Accepts a line in logcli's default format; the labels name the container.
  private func acceptLoki(_ line: FramedLine, _ body: (Record) -> Void) -> Bool {
    guard let found = LokiLine.parse(line.text) else { return false }
    count(.loki)
    var origin = origin(line)
    origin.time = found.time
    let name = LokiLine.container(line.text[found.labels], mark: "=\"")
    acceptLine(
      line.text.dropping(found.text), origin,
      name.map { directory.container(named: $0) } ?? directory.main, body)
    return true
  }

  /// Accepts a line such as `<30>Nov 23 00:06:25 host tag[1]: text`; the tag names the container.
  private func acceptSyslog(_ line: FramedLine, _ body: (Record) -> Void) -> Bool {
    guard let tag = SyslogHeader.tag(line.text) else { return false }
    count(.syslog)
    var origin = origin(line)
    origin.time = tag.time
    origin.stream = tag.stream
    origin.level = tag.level
    // On a line of the host's own log, the header is no wrapper: a reader wants host and program.
    if keepsEveryLine, !tag.isFromEngine, tag.stream == nil,
      !ComposePrefix.isReplica(line.text[tag.name])
    {
      acceptLine(line.text, origin, directory.main, body)
      return true
    }
    acceptLine(
      line.text.dropping(tag.text), origin, directory.container(named: line.text[tag.name]), body)
    return true
  }
}

/// Decodes a journal value that is an array: of bytes that are not plain UTF-8, or of repeated
/// values.
enum JournalBytes {
  static func append(_ array: ByteText, to store: ByteStore) {
    var at = 1
    var values = 0
    while at < array.count {
      let byte = array.byte(at)
      if byte == UInt8(ascii: "\"") {
        var escaped = false
        guard let end = JSONObjectScanner.stringEnd(array, at + 1, &escaped) else { return }
        if values > 0 { store.append(UInt8(ascii: "\n")) }
        Unescaping.append(array[(at + 1)..<end], to: store)
        values += 1
        at = end + 1
      } else if byte.isDigit {
        var value = 0
        while array.byte(at).isDigit, value < 256 {
          value = value * 10 + Int(array.byte(at) - 48)
          at += 1
        }
        if value < 256 { store.append(UInt8(value)) }
        while array.byte(at).isDigit { at += 1 }
      } else {
        at += 1
      }
    }
  }
}
