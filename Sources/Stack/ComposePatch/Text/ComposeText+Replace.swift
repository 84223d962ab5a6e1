import YAML

extension ComposeText {
  /// Replaces the value at the end of a trail.
  ///
  /// `name` is, for a list item, the text before `=` that stays.
  func replacing(
    _ trail: [Slot], with value: NewSetting, name: String? = nil, isText: Bool
  ) throws(EditError) -> [TextEdit] {
    guard let slot = trail.last else { throw EditError("no place in \(path)") }
    let siblings =
      slot.container.items + slot.container.entries.filter { $0.key.text != "<<" }.map(\.value)
    let style = style(
      siblings, isFlow: slot.container.isFlow, keepsType: !isText && slot.key != nil)
    let old = slot.value
    guard let text = singleLine(value, name: slot.key == nil ? name : nil, style: style, old: old)
    else { return try replacingWithBlock(slot, value, style: style) }

    if old.isBlock, let key = slot.key {
      // The lines of a block are removed; the value moves behind its key.
      let behindColon = (colon(behind: key) ?? key.range.upperBound) + 1
      return [TextEdit(behindColon..<behindColon, " " + text), TextEdit(linesOfBlock(old), "")]
    }
    guard old.range.isEmpty else { return [TextEdit(old.range, text)] }
    return [TextEdit(old.range, (needsColon(slot) ? ": " : " ") + text)]
  }

  private func singleLine(_ value: NewSetting, name: String?, style: ScalarText, old: YAMLNode)
    -> String?
  {
    switch value {
    case .scalar(let text), .quoted(let text):
      style.written(name.map { "\($0)=\(text)" } ?? text, insteadOf: old)
    case .verbatim(let text): text
    case .null: "null"
    case .map, .list: style.context == .flow ? value.text(style) : nil
    }
  }

  private func replacingWithBlock(_ slot: Slot, _ value: NewSetting, style: ScalarText)
    throws(EditError) -> [TextEdit]
  {
    guard let key = slot.key?.text else {
      throw EditError("a list item cannot become a map")
    }
    let lines = value.lines(key: key, indent: column(slot.start), layout: layout, style: style)
    let belowKey = Array(lines.dropFirst())
    let old = slot.value
    if old.isNull { return replacingNull(of: slot, with: belowKey) }
    guard old.isBlock else { return [TextEdit(old.range, value.text(style))] }
    return [insertion(of: belowKey, behindLineOf: slot.start), TextEdit(linesOfBlock(old), "")]
  }

  /// Puts lines below a key that has no value, and erases a written `null` or `~`.
  func replacingNull(of slot: Slot, with lines: [String]) -> [TextEdit] {
    let erased = slot.value.range.isEmpty ? [] : [TextEdit(slot.value.range, "")]
    return erased + [insertion(of: lines, behindLineOf: slot.lastByte)]
  }

  /// The offset of the first colon behind a key.
  func colon(behind key: YAMLNode) -> Int? {
    bytes[key.range.upperBound...].firstIndex(of: UInt8(ascii: ":"))
  }

  /// `{A, B}`: a key of a flow map without a colon.
  private func needsColon(_ slot: Slot) -> Bool {
    guard let key = slot.key else { return false }
    return colon(behind: key).map { colon in colon >= slot.end } ?? true
  }

  /// The whole lines of a block collection that starts on a line of its own.
  func linesOfBlock(_ node: YAMLNode) -> Range<Int> {
    let nextLine = min(lineEnd(node.lastByte) + 1, bytes.count)
    return lineStart(node.range.lowerBound)..<nextLine
  }
}

// MARK: - Lists of names as maps

extension ComposeText {
  /// Converts `- db` items to `db:` entries, so that one of them can have its own settings.
  ///
  /// `setting` is the default entry for the other items; nil for none.
  func convertingToMap(
    _ slot: Slot, entry wanted: NewSetting.Entry, setting: NewSetting.Entry?
  ) throws(EditError) -> [TextEdit] {
    let list = slot.value
    let style = ScalarText(context: .block, neighbours: .init([]), keepsType: true)
    let names = list.items.compactMap(\.text)
    guard let key = slot.key, names.count == list.items.count else {
      throw EditError("the list holds more than names")
    }
    func value(_ name: String) -> NewSetting {
      if name == wanted.key { return wanted.value }
      return setting.map { .map([$0]) } ?? .null
    }
    let missing = names.contains(wanted.key) ? [] : [wanted.key]
    if list.isFlow {
      let entries = (names + missing).map { NewSetting.Entry(key: $0, value: value($0)) }
      return [TextEdit(list.range, NewSetting.map(entries).text(style))]
    }
    // The dashes of a list may stand in its key's column; the keys of a map may not.
    let keyColumn = column(key.range.lowerBound)
    let listColumn = column(list.range.lowerBound)
    let indent = listColumn > keyColumn ? listColumn : keyColumn + layout.step
    var edits: [TextEdit] = []
    for (item, name) in zip(list.items, names) {
      guard let dash = dash(of: item), isFirstOnLine(dash), item.alias == nil else {
        throw EditError("the list is written in a form that cannot become a map")
      }
      let lines = value(name).lines(key: name, indent: indent, layout: layout, style: style)
      edits.append(TextEdit(lineStart(dash)..<item.range.upperBound, lines[0]))
      if lines.count > 1 {
        edits.append(insertion(of: Array(lines.dropFirst()), behindLineOf: item.range.upperBound))
      }
    }
    for name in missing {
      let lines = value(name).lines(key: name, indent: indent, layout: layout, style: style)
      edits.append(insertion(of: lines, behindLineOf: list.lastByte))
    }
    return edits
  }
}
