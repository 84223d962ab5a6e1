import Basics
import Findings
import ReportModel

/// The findings of a report by id, each as an entry of their list and as a citation that links to it.
struct FindingIndex {
  /// The cited findings first, then by descending severity.
  let all: [FindingGroup]
  let cited: Set<String>
  private let byID: [String: FindingGroup]
  private var anchors: [String: String] = [:]

  private let unnamed: UnnamedLog

  init(_ report: TriageReport) {
    unnamed = UnnamedLog(in: report)
    let cited = report.citedFindings
    let sorted = report.groups
      // A line of an uncertain class is evidence for a cause, and no statement.
      .filter { cited.contains($0.id) || !$0.id.hasPrefix("failure/perhaps/") }
      .sorted { $0.severity > $1.severity }
    all = sorted.filter { cited.contains($0.id) } + sorted.filter { !cited.contains($0.id) }
    self.cited = cited
    byID = all.byID
    var taken: Set<String> = []
    for (index, group) in all.prefix(HTMLWriter.maxItems(of: .entries)).enumerated() {
      let plain = "finding-" + HTMLText.anchor(group.id)
      anchors[group.id] = taken.insert(plain).inserted ? plain : "\(plain)-\(index)"
    }
  }

  /// The findings with these ids, in that order; ids without a finding are left out.
  func groups(_ ids: [String]) -> [FindingGroup] { ids.compactMap { byID[$0] } }

  /// The title, linked to the entry.
  func title(_ group: FindingGroup) -> Inline { Inline(group.title, link: anchors[group.id]) }

  /// Up to two locations of the first of some findings; its title if it has none.
  func locations(ofFirst ids: [String]) -> [Inline] {
    guard let group = groups(ids).first else { return [] }
    return group.samples.isEmpty ? ["(\(title(group)))"] : Array(locations(group).prefix(2))
  }

  /// The title, the locations, and up to two lines, one for each error or setting.
  ///
  /// A line whose location is among the `quoted` ones stands on the page already.
  func citation(_ group: FindingGroup, quoted: inout Set<String>) -> Item {
    let lines = group.samples.filter { !$0.text.isEmpty && $0.line != nil }
      .distinct { group.kind == .log ? $0.errorKey?.id : $0.text }
    let quotes = lines.prefix(2).filter { quoted.insert($0.location).inserted }.map {
      Item(Inline(code: $0.location), [.quote(LogExcerpt.of($0.text), of: $0)])
    }
    // Two lines each need their location to be told apart.
    return Item(
      "\(title(group))\(Phrase.bracket(group, label: unnamed.label))", at: locations(group),
      quotes.count > 1 ? [.list(.places, quotes)] : quotes.flatMap(\.blocks))
  }

  /// The finding with what it proves, its values and all its samples.
  func entry(_ group: FindingGroup) -> Item {
    let anchor = anchors[group.id]
    let values = group.values.sorted { $0.key < $1.key }.filter { !$0.value.isEmpty }
      .map { "\($0.key): \(code: $0.value.joined(separator: ", "))" as Inline }
    let when: String = Phrase.period(group.first, group.last).map { ", " + $0 } ?? ""
    let facts = [Inline("seen in " + group.kind.rawValue + when, .faint)] + values
    let samples = group.samples.enumerated().map { index, sample in
      Item(Inline(code: sample.location), anchor: anchor.map { "\($0)-\(index)" }, sample.quote)
    }
    return Item(
      label: (group.severity.rawValue, group.severity >= .warning ? group.severity.style : .faint),
      Inline(group.title + Phrase.bracket(group, label: unnamed.label)), at: [Inline(id: group.id)],
      anchor: anchor,
      Block.paragraphs(group.proves)
        + [.paragraph(Inline(facts, separator: "; ")), .list(.places, samples)])
  }

  /// The abbreviated locations, each linked to its sample.
  private func locations(_ group: FindingGroup) -> [Inline] {
    let samples = group.samples
    return EvidenceLocations.abbreviated(samples).enumerated().map { index, location in
      guard let anchor = anchors[group.id],
        let sample = EvidenceLocations.sample(at: index, samples),
        sample < HTMLWriter.maxItems(of: .places)
      else { return Inline(code: location) }
      return Inline(code: location, link: "\(anchor)-\(sample)")
    }
  }
}

extension Evidence {
  /// Its line as it was written; empty without one.
  var quote: [Block] { text.isEmpty ? [] : [.quote(text, of: self)] }
}
