import Diagnosis
import Findings
import ReportModel

/// The first screen for a fault of a cluster, which links its log line, its data, its cause and its repair.
extension ReportPage {
  /// The rest of the table of collections is under Effects.
  private static let maxRows = 4

  /// The services of all nodes, if they have the fault alike and so none of them is its root.
  func nodesSharing(_ fault: Fault) -> [String]? {
    guard let map = report.cluster, let cause = fault.cause, map.nodes.count > 1,
      map.nodes.allSatisfy(\.isReachable)
    else { return nil }
    let services = map.nodes.map(\.service)
    // A few nodes that a majority has left behind are the root.
    let hasMajority = map.groups.count > 1 && map.groups.contains { 2 * $0.count > map.nodes.count }
    return !hasMajority && Set(services).isSubset(of: cause.subjects.map(\.name)) ? services : nil
  }

  /// The headline, without the name of a node that is only one of all.
  func headline(of fault: Fault) -> String {
    guard let cause = fault.cause, nodesSharing(fault) != nil else { return fault.headline }
    return cause.statement
  }

  /// The facts, without the one that calls the other nodes victims of the first.
  func facts(of fault: Fault) -> [String] {
    guard let nodes = nodesSharing(fault) else { return fault.facts }
    let clients = Set(fault.services).subtracting(nodes).sorted()
    let others = clients.isEmpty ? [] : ["Also affected: \(Phrase.list(clients, max: 5))"]
    return fault.facts.filter { $0 != fault.spread } + others
  }

  /// What a quoted line of a node shows; alone, it often reads like routine.
  func meaning(of quote: Fault.Quote, in fault: Fault) -> String? {
    guard concernsCluster(fault) else { return nil }
    let supporting = findings.groups(fault.cause?.supporting ?? [])
    return supporting.first {
      $0.samples.contains { $0.line == quote.evidence.line && $0.text == quote.evidence.text }
    }?.title
  }

  /// The cause, the compose change, and where schema and shards are.
  func clusterBlocks(of fault: Fault) -> [Block] {
    guard concernsCluster(fault), let cause = fault.cause else { return [] }
    let why = Prose.sentences(cause.explanation, fitting: 150)
    var items =
      fault.facts.contains(why) || why.isEmpty ? [] : [Item("\(Inline("Why:", .strong)) \(why)")]
    if let remedy = fault.remedy, let settings = FixOutline(remedy).settings,
      let index = assessment.remedies.firstIndex(of: remedy),
      let step = remedy.steps.firstIndex(where: \.appliesEdits)
    {
      let link = Inline("step \(step + 1) of the fix", link: Self.anchor(ofFix: index))
      let rows = Inline(settings.rows.map { Inline(code: $0) }, separator: ", ")
      let order = step == 0 ? "in" : "not before"
      items.append(Item("\(Inline("The compose change,", .strong)) \(order) \(link): \(rows)"))
    }
    let table = leadingTable(of: fault)
    return [.list(.bullets, items), .grid(table?.columns ?? [], table?.rows ?? [])]
  }

  /// The first rows of the table of collections.
  func leadingTable(of fault: Fault) -> Effect.Table? {
    guard concernsCluster(fault), fault.cause != nil else { return nil }
    return fault.effects.compactMap(\.table).first.map {
      Effect.Table(columns: $0.columns, rows: Array($0.rows.prefix(Self.maxRows)))
    }
  }

  private func concernsCluster(_ fault: Fault) -> Bool {
    report.cluster?.nodes.contains { $0.service == fault.services.first } == true
  }
}
