/// What a matcher found, in a form that can be written and read again: with ids for indices.
package struct MatcherPart: Codable, Sendable {
  private struct Service: Codable {
    var name: String
    var tallies: [String: Tally]
    var unsure: [String: Tally]
    var products: [String]
    var stated: [String]
  }

  private struct Run<Content: Codable & Sendable>: Codable, Sendable {
    var id: String
    var service: String
    var source: String
    var content: Content
  }

  private var services: [Service]
  private var rates: [Run<RateRun>]
  private var sequences: [Run<SequenceRun>]
  private var latest: Int64?

  /// Takes over all that a matcher counted; services keep their order.
  package init(_ matcher: SignatureMatcher) {
    let ids = matcher.index.ids
    services = matcher.services.map { service in
      func byID(_ tally: (SignatureTally) -> Tally) -> [String: Tally] {
        let all = zip(service.signatures, service.tallies).map { (ids[$0], tally($1)) }
        return Dictionary(all.filter { $1.count > 0 }) { first, _ in first }
      }
      return Service(
        name: service.name, tallies: byID(\.sure), unsure: byID(\.unsure),
        products: service.products.sorted(), stated: service.stated)
    }
    rates = Self.runs(of: matcher, ids, \.rate)
    sequences = Self.runs(of: matcher, ids, \.sequence)
    latest = matcher.latest
  }

  private static func runs<Content>(
    of matcher: SignatureMatcher, _ ids: [String], _ content: (SignatureTally.Run) -> Content?
  ) -> [Run<Content>] {
    matcher.services.flatMap { zip($0.signatures, $0.tallies) }.flatMap { number, tally in
      tally.runs.compactMap { run in
        content(run).map {
          Run(id: ids[number], service: run.container, source: run.source, content: $0)
        }
      }
    }.sorted { ($0.id, $0.service, $0.source) < ($1.id, $1.service, $1.source) }
  }

  /// How many records the signatures explain that an index does not have, by their ids.
  package func unknown(to index: RuleIndex) -> [String: Int] {
    let known = Set(index.ids)
    var gone: [String: Int] = [:]
    for service in services {
      for (id, tally) in service.tallies where !known.contains(id) {
        gone[id, default: 0] += tally.count
      }
    }
    return gone
  }

  /// The matcher that the part was taken of; what is of signatures that the index does not have is
  /// left out.
  package func matcher(_ index: RuleIndex) -> SignatureMatcher {
    let numbers = Dictionary(
      uniqueKeysWithValues: index.ids.enumerated().map { ($1, $0) })
    var matcher = SignatureMatcher(index)
    func add(_ matches: SignatureTally, of id: String, to service: String) {
      guard let number = numbers[id] else { return }
      var tally = ServiceTally(name: service)
      let index = tally.indexOfTally(number)
      tally.tallies[index] = matches
      matcher.merge(tally)
    }
    for service in services {
      var tally = ServiceTally(name: service.name)
      tally.add(products: service.products, stated: service.stated)
      matcher.merge(tally)
      for (id, counted) in service.tallies {
        add(SignatureTally(sure: counted), of: id, to: service.name)
      }
      for (id, counted) in service.unsure {
        add(SignatureTally(unsure: counted), of: id, to: service.name)
      }
    }
    for run in rates {
      let kept = SignatureTally.Run(container: run.service, source: run.source, rate: run.content)
      add(SignatureTally(runs: [kept]), of: run.id, to: run.service)
    }
    for run in sequences {
      let kept = SignatureTally.Run(
        container: run.service, source: run.source, sequence: run.content)
      add(SignatureTally(runs: [kept]), of: run.id, to: run.service)
    }
    matcher.latest = latest
    return matcher
  }
}
