import LogStream
import Matching

/// What one placeholder took of a record, lent with it and never read afterwards.
struct Capture: @unchecked Sendable {
  /// An index of `CompiledSignature.names`.
  let name: Int
  let text: ByteText
}

/// A signature as it is matched: shared, with all worked out that does not depend on a record.
final class CompiledSignature: Sendable {
  /// A template, and for each placeholder its index in `names` if its text is kept.
  ///
  /// A class, as `Condition` is: to take one out of its list then counts one reference.
  private final class Alternative: Sendable {
    let template: Template
    let names: [Int?]

    init(template: Template, names: [Int?]) { (self.template, self.names) = (template, names) }
  }

  private final class Condition: Sendable {
    let name: [UInt8]
    let alternatives: [Alternative]

    init(on field: String, _ alternatives: [Alternative]) {
      (name, self.alternatives) = (Array(field.utf8), alternatives)
    }
  }

  let signature: Rule
  /// The names of the placeholders that become values.
  let names: [String]
  /// Its id, as the list of a record that nothing else matches.
  let ids: [String]
  let isOfWeaviate: Bool
  let hasVersions: Bool
  /// A bit for each level that a record may have; nil when that does not matter.
  private let levels: UInt8?
  private let match: [Alternative]
  private let fields: [Condition]
  /// The templates of `about`, and their named placeholders in the order of the names.
  private let about: [(template: Template, placeholders: [Int])]

  init(_ signature: Rule) {
    var names: [String] = []
    func compile(_ template: Template) -> Alternative {
      let indices = template.placeholders.map { placeholder -> Int? in
        let name = placeholder.name
        guard !name.isEmpty, signature.captures?.contains(name) ?? true else { return nil }
        if !names.contains(name) { names.append(name) }
        return names.firstIndex(of: name)
      }
      return Alternative(template: template, names: indices)
    }
    match = signature.match.map(compile)
    fields = signature.fields.map { Condition(on: $0.field, $0.alternatives.map(compile)) }
    about = signature.about.map { template in
      let names = template.placeholders.map(\.name)
      return (
        template, names.indices.filter { !names[$0].isEmpty }.sorted { names[$0] < names[$1] }
      )
    }
    (self.signature, self.names, ids) = (signature, names, [signature.id])
    isOfWeaviate = signature.product == SignatureMatcher.weaviate
    hasVersions = signature.versions != nil
    levels = signature.levels?.reduce(0) { $0 | 1 << $1.rank }
  }

  /// Compares the signature with a record, but for version, service, rate and sequence.
  ///
  /// - Parameters:
  ///   - record: The record, lent.
  ///   - texts: The texts of that record.
  ///   - templates: Those of `match` that are tried.
  ///   - captures: Replaced with what the first template that is found and the fields take.
  /// - Returns: Whether it matches.
  func matches(
    _ record: Record, _ texts: SearchedTexts, templates: TemplateSet, captures: inout [Capture]
  ) -> Bool {
    if let levels, record.level.map({ levels & 1 << $0.rank == 0 }) ?? true { return false }
    if !captures.isEmpty { captures.removeAll(keepingCapacity: true) }
    let searched = signature.scope == .text ? SearchedTexts(only: record.text) : texts
    guard Self.find(templates, of: match, in: searched, &captures) else { return false }
    for condition in fields {
      guard let value = condition.name.withUnsafeBytes({ record.fields[ByteText($0)] }),
        Self.find(.all, of: condition.alternatives, in: SearchedTexts(only: value), &captures)
      else { return false }
    }
    return signature.unless.isEmpty
      || !signature.unless.contains {
        texts.hold($0) || !record.fields.isEmpty && $0.isFound(in: record.text)
      }
  }

  /// What its placeholders take of a record; nil when it does not match.
  func captures(of record: Record) -> [(name: String, value: String)]? {
    var captures: [Capture] = []
    guard matches(record, SearchedTexts(record), templates: .all, captures: &captures) else {
      return nil
    }
    return captures.map { (names[$0.name], $0.text.string) }
  }

  /// Whether the line of `sequence` is this record.
  func isFollowed(by record: Record, _ texts: SearchedTexts) -> Bool {
    guard let sequence = signature.sequence else { return false }
    return sequence.templates.contains {
      signature.scope == .text ? $0.isFound(in: record.text) : texts.hold($0)
    }
  }

  /// The thing that a record is about: what the placeholders take, in the order of their names.
  func thing(in record: Record) -> String? {
    for (template, placeholders) in about {
      let texts =
        signature.scope == .text ? SearchedTexts(only: record.text) : SearchedTexts(record)
      let found = texts.first { text in template.firstMatch(in: text).map { ($0, text) } }
      guard let (match, text) = found else { continue }
      return placeholders.map { Tally.value(text[match.captures[$0]]) }.joined(separator: "_")
    }
    return nil
  }

  private static func find(
    _ wanted: TemplateSet, of alternatives: [Alternative], in texts: SearchedTexts,
    _ captures: inout [Capture]
  ) -> Bool {
    for index in alternatives.indices where wanted.contains(index: index) {
      let alternative = alternatives[index]
      let range = texts.first { text in
        alternative.template.firstMatch(in: text) { placeholder, range in
          guard let name = alternative.names[placeholder] else { return }
          captures.append(Capture(name: name, text: text[range]))
        }
      }
      if range != nil { return true }
    }
    return false
  }
}
