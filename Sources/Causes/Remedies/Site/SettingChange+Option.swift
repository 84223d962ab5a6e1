import BuiltInPatterns
import Diagnosis
import Findings
import YAML

extension SettingChange {
  private static let options: [YAMLNode] = BuiltInPatterns.table("run-options")

  /// The option of `docker run` that sets it, such as `--memory 1g`; nil if none is known.
  var runOption: String? {
    let parts = path.split(separator: ".", maxSplits: 1).map(String.init)
    let row = Self.options.first { row in row["setting"]?.text == parts.first }
    guard let value, let template = row?["option"]?.text else { return nil }
    let words = template.split(separator: " ").map { word -> String? in
      let filled = word.replacing("{key}", with: parts.last ?? "").replacing("{value}", with: value)
      return filled == word ? String(filled) : ShellWord.quoted(String(filled))
    }
    return words.contains(nil) ? nil : words.compactMap(\.self).joined(separator: " ")
  }
}
