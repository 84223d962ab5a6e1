package import Basics
package import ComposeFile
package import Findings

/// One key with its text that a service gets, wherever it is written.
package struct Setting: Sendable {
  package enum Source: Equatable, Sendable {
    /// An environment variable of a compose file or an env file.
    case variable
    /// An option or argument of the command or the entrypoint.
    case command
    /// The target of a mount.
    case mount
    /// A key of a mounted file; a file in a folder of source code may not be read at all.
    case file(isSurelyRead: Bool)
    /// A variable that no file sets: the image's own, or one that is to be added.
    case unwritten
  }

  package let service: String
  /// As people search for it: `DB_HOST`, `--db-host`, `database.host`.
  package let name: String
  /// What the program gets.
  package let text: String
  package let source: Source
  /// The entry that holds the text.
  package var origin: SettingOrigin
  /// The text before interpolation, where that changed it.
  package var written: String?
  /// Its line in a mounted file, if that holds only this directive: `proxy_pass http://api;`.
  var directive: String?
  /// The variables that interpolation looked up in the entry.
  package var variables: [VariableUse] = []
  /// The position among the settings of its service, which an edit of its text does not change.
  package var index: Int = 0
  /// The words of the key in upper case: `GITEA`, `DATABASE`, `HOST`.
  var words: [String]

  init(
    _ name: String, _ text: String, of service: String, _ source: Source, at origin: SettingOrigin
  ) {
    (self.service, self.name, self.text) = (service, name, text)
    (self.source, self.origin) = (source, origin)
    words = KeyWords.of(name)
  }

  /// The whole text as a value.
  var value: SettingValue { SettingValue(text[...], in: self) }

  /// The text within quotes that became a part of it, as in `- TZ="UTC"`; else nil.
  var unquoted: Substring? {
    guard source == .variable, origin.kind == .compose, text.count >= 2, let quote = text.first,
      "\"'".contains(quote), text.last == quote
    else { return nil }
    let inner = text.dropFirst().dropLast()
    return inner.contains(quote) || inner.contains("{") ? nil : inner
  }

  /// Where the variables behind it are set.
  package var definitions: [SettingOrigin] {
    variables.compactMap { if case .set(let origin) = $0.outcome { origin } else { nil } }
  }

  var isInFile: Bool { if case .file = source { true } else { false } }

  /// Whether two settings are one entry, which their services share.
  package func hasSamePlace(as other: Setting) -> Bool {
    name == other.name && source != .unwritten && origin.file == other.origin.file
      && origin.range == other.origin.range
  }

  /// `NAME: text` at its line, without a secret.
  package var evidence: Evidence {
    let addresses = Address.all(in: text[...], allowsBareHost: false)
    var shown = text
    if let password = addresses.first?.password {
      shown.replaceSubrange(password.startIndex..<password.endIndex, with: "(hidden)")
    } else if SecretName.isSecret(name) || SettingRole.password.families(of: words).first != nil {
      shown = "(hidden)"
    }
    return origin.evidence(text: "\(name): \(shown)")
  }
}

/// A part of a setting's text: the host in a URL, or all of it.
package struct SettingValue: Sendable {
  @Indirect package private(set) var setting: Setting
  /// The bytes of the setting's text.
  package let range: Range<Int>
  /// What it means: without the percent signs of a URL.
  package var text: String
  /// Whether a new text needs percent signs.
  package var isInURL: Bool = false

  /// `part` is a slice of the setting's text.
  init(_ part: Substring, in setting: Setting) {
    let start = setting.text.utf8.distance(from: setting.text.startIndex, to: part.startIndex)
    (self.setting, range, text) = (setting, start..<start + part.utf8.count, String(part))
  }

  /// The text as it stands in the setting.
  package var raw: String { String(decoding: Array(setting.text.utf8)[range], as: UTF8.self) }

  package var isWhole: Bool { range.count == setting.text.utf8.count }

  /// Whether the text is the value itself, and not a placeholder that the program fills in.
  var isLiteral: Bool {
    let marks = setting.source == .variable ? ["${", "$(", "{{"] : ["$", "{{", "<%", "%(", "env("]
    return !marks.contains { text.contains($0) } && !text.contains("/run/secrets/")
      && !setting.variables.contains { $0.outcome == .unset }
  }

  /// How a compose file refers to the same value: `${DB_PASSWORD}`; nil for a literal.
  var reference: String? {
    guard isWhole else { return nil }
    let isSecret = setting.origin.kind == .environmentFile && SecretName.isSecret(setting.name)
    return setting.written ?? (isSecret ? "${\(setting.name)}" : nil)
  }
}
