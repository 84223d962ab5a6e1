import Basics
import Redaction
import ReportModel

/// A bundle apart from its placeholders, whose numbers mean nothing in another bundle.
///
/// What they do show is which places of one bundle have the same secret.
struct HiddenValues {
  /// The bundle with one mask for all placeholders.
  private(set) var masked: ComparedRun
  /// The placeholders at each place, such as `db.environment.PASSWORD`.
  private var names: [String: [String]] = [:]

  init(_ run: ComparedRun) {
    masked = run
    guard run.hasOwnNumbering else { return }
    masked.runningSettings = run.runningSettings?.map { mask($0) }
    masked.composeSettings = run.composeSettings?.map { mask($0) }
    masked.files = run.files.mapValues { Placeholder.masking($0).text }
    for (path, text) in run.files {
      for line in text.split(whereSeparator: \.isNewline) {
        let (text, found) = Placeholder.masking(String(line.trimming(while: \.isWhitespace)))
        if !found.isEmpty { names["`\(text.prefix(60))` in \(path)", default: []] += found }
      }
    }
  }

  private mutating func mask(_ setting: ComparedRun.Setting) -> ComparedRun.Setting {
    var setting = setting
    let (text, found) = Placeholder.masking(setting.value)
    if !found.isEmpty { names["\(setting.service).\(setting.path)"] = found }
    setting.value = text
    return setting
  }

  var isEmpty: Bool { names.isEmpty }

  /// A sentence for each group of places that share a secret on one side only.
  func changes(to after: HiddenValues) -> [String] {
    groups(partedIn: after).map { "\($0) had the same secret, and now differ." }
      + after.groups(partedIn: self).map { "\($0) differed, and now have the same secret." }
  }

  private func groups(partedIn other: HiddenValues) -> [String] {
    let places = names.keys.filter { other.names[$0] != nil }.sorted()
    return Dictionary(grouping: places) { names[$0] }.values.compactMap { group in
      let parts = Dictionary(grouping: group) { other.names[$0] }.values.map { $0.listed(max: 3) }
      return parts.count > 1 ? parts.sorted().joined(separator: " and ") : nil
    }.sorted()
  }
}
