import Findings
package import LogStream
import Matching
import YAML

extension RuleIndex {
  /// The signatures that match one record, whatever the service and earlier records are.
  ///
  /// A version that the record itself states counts; others are unknown.
  package func firing(on record: Record) -> [Rule] {
    let stated = record.fields[SignatureMatcher.versionField]?.string
    let numbers = candidates(record).filter { !$0.isSequence }.map(\.number).sorted()
    return numbers.map { self[$0] }.filter { entry in
      let version = entry.signature.product == SignatureMatcher.weaviate ? stated : nil
      return entry.signature.versions?.admits(version) ?? true && entry.captures(of: record) != nil
    }.map(\.signature)
  }

  /// The signatures some literal of which stands in a record, whether they match it or not.
  package func near(_ record: Record) -> [Rule] {
    Set(candidates(record).map(\.number)).sorted().map { self[$0].signature }
  }

  private func candidates(_ record: Record) -> [SignatureCandidate] {
    var search = RecordSearch(self)
    search.search(record, SearchedTexts(record))
    return search.candidates
  }
}

extension Rule {
  /// Why the signature does not match a record, for the one who writes it.
  package func mismatch(of record: Record) -> String {
    if let levels, !(record.level.map(levels.contains) ?? false) {
      return "its level is \(record.level?.rawValue ?? "unknown")"
    }
    let texts = scope == .text ? SearchedTexts(only: record.text) : SearchedTexts(record)
    guard match.contains(where: texts.hold) else {
      let searched = texts.all.map { "\"\($0.string(limit: 200))\"" }.joined(separator: " and ")
      return "no template of match is found in \(searched)"
    }
    for condition in fields {
      guard let value = record.fields.value(condition.field) else {
        return "it has no field \"\(condition.field)\""
      }
      if !condition.alternatives.contains(where: { $0.isFound(in: value) }) {
        return "where: \(condition.field) is \"\(value.string(limit: 200))\""
      }
    }
    return CompiledSignature(self).captures(of: record) == nil
      ? "a template of unless is found in it" : "its version"
  }

  /// What its placeholders take of a record; empty when it does not match.
  package func captured(from record: Record) -> [(name: String, value: String)] {
    CompiledSignature(self).captures(of: record) ?? []
  }
}
