import StackModel
import Basics
import Diagnosis
import Findings
import Health

extension StepScope {
  /// Collects the placeholder values of one cause: its services, their peer, and captured values.
  ///
  /// `faulty` is the service where the change is to be made, if known.
  init(_ supporting: [String], subjects: [Subject], faulty: String? = nil, _ text: PassageContext) {
    let findings = text.findings(supporting)
    let named = findings.compactMap(\.subject) + subjects
    var services = named.filter { [.service, .container, .node].contains($0.kind) }
      .map { text.base.stack[$0.name]?.service ?? $0.name }.distinct()
    var found: [String: [String]] = [:]
    for (name, values) in findings.flatMap(\.values) {
      let known = found[name] ?? []
      found[name] = known + values.filter { !known.contains($0) }
    }
    let peer = Self.peer(found, services, text.base.stack)
    // Of two settings that should agree, the one of the server is right.
    if let server = peer.flatMap({ text.base.stack[$0]?.environment }), let names = found["setting"]
    {
      found["server-setting"] = names.filter { server[$0] != nil }
      found["client-setting"] = names.filter { server[$0] == nil && !$0.hasPrefix("-") }
    }
    if let address = found["peer"]?.first, let colon = address.lastIndex(of: ":") {
      found["peer-port"] = [String(address[address.index(after: colon)...])]
    }
    if let heap = found["heap"]?.first.flatMap(Int.init), (1 << 20..<1 << 40).contains(heap) {
      found["heap-room"] = ["\((heap + heap / 2) >> 20)m"]
    }
    // A client may repeat the error of a server; the path belongs to the service that mounts it.
    let mounting = found["path"]?.first.flatMap { path in
      services.first { text.base.stack[$0]?.mount(holding: path) != nil }
    }
    if let first = faulty.flatMap({ $0 == peer ? nil : $0 }) ?? mounting {
      services = [first] + services.filter { $0 != first }
    }
    services.removeAll { $0 == ServiceTimeline.composeName }
    if let volume = found["volume"]?.first {
      // The first service loses a shared volume, so the one that works with it sorts last.
      let serving = text.base.values.names["serving"] ?? []
      let logging = findings.filter { $0.kind == .log }.compactMap(\.subject?.name)
      func claim(_ service: String) -> (Int, Int, Int) {
        (
          serving.contains(service) ? 1 : 0, logging.contains(service) ? 0 : 1,
          Self.similarity(service, volume)
        )
      }
      services.sort { claim($0) < claim($1) }
    }
    self.init(
      stack: text.base.stack, values: text.base.values, services: services, peer: peer,
      found: found,
      other: { text.values($0) })
  }

  /// The service that these services connect to, according to the findings.
  private static func peer(
    _ found: [String: [String]], _ services: [String], _ stack: Deployment
  ) -> String? {
    let names = ["service", "peer", "other", "wanted"].flatMap { found[$0] ?? [] }
    let hosts = names.map { name in String(name.prefix { $0 != ":" }) }
    let known = hosts.compactMap { stack[$0]?.service }
    return known.first { $0 != services.first } ?? known.first
  }

  /// How many words of a volume's name occur in a service's name; the best match keeps the volume.
  private static func similarity(_ service: String, _ volume: String) -> Int {
    let words = volume.split { !$0.isLetter && !$0.isNumber }
    return words.count { word in service.contains(word) }
  }
}
