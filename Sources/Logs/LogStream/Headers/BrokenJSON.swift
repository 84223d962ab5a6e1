/// A line of malformed JSON, usually with an unescaped quote or newline.
enum BrokenJSON {
  /// The header from the fields before the error; nil if they have neither level nor time.
  ///
  /// `{"level":"info","msg":"GET "/health" 200","time":"2026-11-23T00:06:31Z"}` has a level.
  static func header(_ text: ByteText, _ table: FieldTable) -> TextHeader? {
    guard !table.read(json: text) else { return nil }
    let fields = table.fields
    var header = TextHeader(isPresent: true)
    for index in 0..<fields.count {
      let value = fields.value(at: index)
      switch FieldRole(fields.name(at: index)) {
      case .level: header.level = header.level ?? LevelWord.level(ofField: value)
      case .time: header.time = header.time ?? FieldRole.instant(value)
      default: break
      }
    }
    guard header.level != nil || header.time != nil else { return nil }
    let names: [StaticString] = ["\"msg\":\"", "\"message\":\""]
    for name in names where header.message == 0 {
      header.message = text.firstIndex(of: name).map { $0 + name.utf8CodeUnitCount } ?? 0
    }
    return header
  }
}
