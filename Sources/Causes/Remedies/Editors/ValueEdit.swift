import Basics
import ComposeFile
import ComposePatch
import Findings
import StackModel

/// Finds the bytes behind wrong values, also in `.env` and anchors, and replaces them.
///
/// Each place is tried and the stack is read again. An edit stands only if the program then gets
/// the right text and no other setting changes. Of those, the one with the smallest reach is taken.
struct ValueEdit {
  /// The bytes of a file, and what to write there.
  private struct Candidate {
    var file: String
    var range: Range<Int>
    var text: String
  }

  private let text: ProjectText
  /// The corrections of each setting, from its end to its start.
  private let settings: [[SettingMismatch.Correction]]

  private static let maxSettings = 16
  private static let maxCandidates = 24

  init(_ corrections: [SettingMismatch.Correction], in text: ProjectText) {
    self.text = text
    func key(_ setting: Setting) -> String { "\(setting.service) \(setting.index)" }
    let unique = corrections.distinct { "\(key($0.wrong.setting)) \($0.wrong.range)" }
    settings = Dictionary(grouping: unique) { key($0.wrong.setting) }.sorted { $0.key < $1.key }
      .map { $0.value.sorted { $0.wrong.range.lowerBound > $1.wrong.range.lowerBound } }
  }

  /// The edited files; nil where a value has no place that can be changed alone.
  var files: [String: [UInt8]]? {
    guard let inPlace else { return nil }
    guard excess(of: inPlace) > 0 else { return inPlace }
    let corrected = text.stack(with: inPlace)
    let overrides = text.project.mainFiles.compactMap { overriding(in: $0, like: corrected) }
    return smallest(of: [inPlace] + overrides)
  }

  private func excess(of files: [String: [UInt8]]) -> Int {
    EditReach(files, in: text).excess(over: Set(settings.map { $0[0].wrong.setting.service }))
  }

  /// The first of the edits with the smallest reach.
  private func smallest(of edits: some Sequence<[String: [UInt8]]>) -> [String: [UInt8]]? {
    var best: (files: [String: [UInt8]], excess: Int)?
    for files in edits {
      let excess = excess(of: files)
      if excess == 0 { return files }
      if best == nil || excess < best?.excess ?? .max { best = (files, excess) }
    }
    return best?.files
  }

  /// One compose file with the corrected variables in the own lines of their services.
  private func overriding(in file: String, like corrected: Stack) -> [String: [UInt8]]? {
    var files: [String: [UInt8]] = [:]
    for corrections in settings {
      guard let right = corrected.setting(like: corrections[0].wrong.setting),
        right.source == .variable
      else { return nil }
      func variables(_ edited: [String: [UInt8]]) -> [String: String] {
        let all = text.project(with: edited)[service: right.service]?.environment ?? []
        return Dictionary(all.map { ($0.name, $0.value) }) { $1 }
      }
      let wanted = variables(files).merging([right.name: right.text]) { $1 }
      let spellings = [right.written, right.text.replacing("$", with: "$$")].compactMap { $0 }
      let edits = spellings.compactMap { value in
        ComposePatch.overriding(
          .environment(right.service, right.name, value), in: file, of: text.project
        ) { [files] in files[$0] ?? text.bytes($0) }
      }
      guard let edit = edits.first(where: { variables([file: $0]) == wanted }) else { return nil }
      files[file] = edit
    }
    return files
  }

  /// The files with each value corrected where it is written.
  private var inPlace: [String: [UInt8]]? {
    guard settings.count <= Self.maxSettings else { return nil }
    var files: [String: [UInt8]] = [:]
    var stack = text.stack(with: files)
    for corrections in settings {
      let original = corrections[0].wrong.setting
      for count in 1...corrections.count {
        let wanted = SettingMismatch.Correction.text(after: Array(corrections.prefix(count)))
        guard let setting = stack.setting(like: original) else { return nil }
        // The edit of an anchor or a variable has changed the setting of this service too.
        if setting.text == SettingMismatch.Correction.text(after: corrections) { break }
        let edits = candidates(for: corrections[count - 1], in: setting, files)
          .prefix(Self.maxCandidates).map { applying($0, to: files) }
        let valid = edits.lazy.filter { [stack] edited in
          let after = text.stack(with: edited)
          return after.setting(like: original)?.text == wanted
            && changesNothingElse(from: stack, to: after, than: setting)
        }
        guard let accepted = smallest(of: valid) else { return nil }
        (files, stack) = (accepted, text.stack(with: accepted))
      }
    }
    return files
  }

  // MARK: Places

  /// The text in the entry itself, then in the variables behind it, then the references to these.
  private func candidates(
    for correction: SettingMismatch.Correction, in setting: Setting, _ files: [String: [UInt8]]
  ) -> [Candidate] {
    func places(of old: String, in origin: SettingOrigin) -> [Candidate] {
      guard !old.isEmpty, let bytes = files[origin.file] ?? text.bytes(origin.file) else {
        return []
      }
      let entry = bytes[origin.range.clamped(to: bytes.indices)]
      let spellings = [old, old.replacing("$", with: "$$")].distinct()
      let ranges = spellings.flatMap { entry.ranges(of: Array($0.utf8)) }
      return texts(of: correction, in: setting).flatMap { new in
        ranges.reversed().map { Candidate(file: origin.file, range: $0, text: new) }
      }
    }
    let raw = correction.wrong.raw
    return ([setting.origin] + setting.definitions).flatMap { places(of: raw, in: $0) }
      + (references(in: setting) + [setting.written].compactMap { $0 }).distinct()
      .flatMap { places(of: $0, in: setting.origin) }
  }

  /// The ways to write the right value; a reference keeps a secret in its one place.
  private func texts(of correction: SettingMismatch.Correction, in setting: Setting) -> [String] {
    let plain = correction.text
    if case .file = setting.source { return [plain] }
    let escaped = plain.replacing("$", with: "$$")
    // YAML reads `p#1: x` differently without quotes.
    let quoted = correction.wrong.isWhole && !plain.contains("'") ? "'\(escaped)'" : nil
    return [correction.reference, escaped, plain, quoted].compactMap { $0 }.distinct()
  }

  /// The expressions `${NAME…}` and `$NAME` in a setting as it is written.
  private func references(in setting: Setting) -> [String] {
    guard let written = setting.written else { return [] }
    var references: [String] = []
    for use in setting.variables {
      for opening in written.ranges(of: "${\(use.name)") {
        guard let closing = written[opening.upperBound...].firstIndex(of: "}") else { continue }
        references.append(String(written[opening.lowerBound...closing]))
      }
      references.append("$\(use.name)")
    }
    return references
  }

  private func applying(_ candidate: Candidate, to files: [String: [UInt8]]) -> [String: [UInt8]] {
    var bytes = files[candidate.file] ?? text.bytes(candidate.file) ?? []
    bytes.replaceSubrange(candidate.range, with: candidate.text.utf8)
    return files.merging([candidate.file: bytes]) { $1 }
  }

  // MARK: Proof

  /// Whether two stacks differ only in the wrong settings, and in others with the same entry.
  private func changesNothingElse(from before: Stack, to after: Stack, than edited: Setting) -> Bool
  {
    guard before.services.map(\.name) == after.services.map(\.name) else { return false }
    return zip(before.services, after.services).allSatisfy { old, new in
      let (oldSettings, newSettings) = (before.settings(of: old.name), after.settings(of: new.name))
      return oldSettings.map(\.name) == newSettings.map(\.name)
        && Self.engineSettings(old) == Self.engineSettings(new)
        && before.accounts(of: old)?.texts == after.accounts(of: new)?.texts
        && zip(oldSettings, newSettings).allSatisfy { old, new in
          old.text == new.text || old.hasSamePlace(as: edited) || isWrong(old)
            || edited.variables.contains { $0.name == old.name }
        }
    }
  }

  private func isWrong(_ setting: Setting) -> Bool {
    settings.contains {
      $0[0].wrong.setting.service == setting.service && $0[0].wrong.setting.index == setting.index
    }
  }

  /// The texts that the engine gets and the program does not: ports, image, networks and so on.
  private static func engineSettings(_ service: ComposeService) -> [String] {
    let others = ["environment", "command", "entrypoint", "volumes", "healthcheck"]
    return service.settings.filter { !others.contains(where: $0.path.hasPrefix) }.map(\.value)
      + service.volumes.map { $0.source ?? "" }
  }
}

extension Stack {
  /// The setting at the same position of the same service.
  fileprivate func setting(like other: Setting) -> Setting? {
    settings(of: other.service).first { $0.index == other.index && $0.name == other.name }
  }
}
