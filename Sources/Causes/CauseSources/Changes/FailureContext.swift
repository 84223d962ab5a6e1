import ComposeFile
import Diagnosis
import Docker
import Findings
import Health
import Intake
import StackModel

/// What is known of the failure of one service, for a comparison with the changes of the stack.
struct FailureContext {
  var root: String
  /// The decisive line, the line of a departure from the good state, and the engine's message.
  var error: String = ""
  var decisive: DecisiveLine?
  /// When the failure began, and when it was seen last.
  var onset: Timestamp?
  var lastError: Timestamp?
  /// Whether the service only behaves otherwise than in its good state.
  var isDeviation: Bool = false
  /// Whether it runs and has never crashed, so that its errors may be about its clients.
  var isServing: Bool = false
  /// Whether it has crashed or its work fails, and it does not merely log errors.
  var isFailing: Bool = true
  /// Whether it has a good state in which it, or a service that needs it, showed work.
  var hasWorked: Bool = true
  /// Whether its good state has the same error.
  var isErrorUsual: Bool = false
  /// Whether a change gave it another image, and its error is one that lies in a program's code.
  var mayLieInNewImage: Bool = false
  /// Whether its login is refused, and a secret of its own or of a server was changed.
  var hasChangedSecret: Bool = false
  /// The services that it needs, those that fail with it, and those that need it directly or at all.
  var servers: Set<String> = []
  var affected: Set<String> = []
  var directClients: Set<String> = []
  var clients: Set<String> = []
  /// The servers that it calls only over HTTP.
  var webServers: Set<String> = []
  /// The services of the stack that have no good state.
  var newServices: Set<String> = []
  /// The errors in its log that are not about a peer, each with the time of its last occurrence.
  var errors: [Evidence] = []
  /// When it first refused the route that it keeps refusing.
  var refusedSince: Timestamp?
  /// Whether it logs why it fails, and that reason is not an unreachable service.
  var statesOwnReason: Bool = false
  /// For an update: the class of the failure, whether a service that it needs is down, and whether
  /// a container with the former version had failed too.
  var failureClass: FailureClass?
  var hasDownServer: Bool = false
  var hasFailedBeforeUpdate: Bool = false
}

extension FailureContext {
  /// Nil for a service that somebody has stopped or paused, or that has no container.
  init?(of root: String, line: DecisiveLine? = nil, in stack: ObservedStack) {
    guard let container = stack.evidence.engine.timelines[root], !container.wasStopped,
      container.phase != .paused
    else { return nil }
    func servers(_ name: String) -> Set<String> { Set(stack.model.reach(of: name).dropFirst()) }
    self.init(root: root)
    let incident = stack.incidents.first { $0.root == root }
    let departure = stack.difference.departure.flatMap { $0.service == root ? $0 : nil }
    decisive = line ?? stack.decisive[root]
    let texts = [
      decisive?.evidence.text, departure?.line.text, stack.container(of: root)?.state.error,
    ]
    error = texts.compactMap { $0 }.joined(separator: " ")
    onset = departure?.first ?? incident?.since
    lastError = stack.lastError(of: root)
    isDeviation = departure != nil
    isServing = container.phase == .running && container.restarts == 0
    self.servers = servers(root)
    webServers = Self.webServers(of: root, in: stack.model)
    affected = Set(incident?.affected ?? [])
    let changes = stack.difference.changes
    let names = Set(changes.flatMap { [$0.shown.service] + ($0.succeeded ?? [:]).keys })
    directClients = names.filter { stack.model.dependencies(of: $0).contains(root) }
    clients = names.filter { servers($0).contains(root) }
    newServices = Set(stack.model.services.map(\.name)).subtracting(
      stack.difference.comparedServices)
    isFailing = stack.failing.contains(root) || !affected.isEmpty
    let isAtWork = stack.difference.provenServices?.contains { name in
      name == root || servers(name).contains(root)
    }
    hasWorked = stack.difference.comparedServices.contains(root) && isAtWork != false
    // A client that waited for its server at a good start words a lasting refusal in the same way.
    isErrorUsual =
      isServing && !isDeviation && decisive?.failureClass?.isAboutPeer != true
      && Difference.isAmong(error, stack.difference.usualComplaints?[root] ?? [])
    let mayBeCodeError =
      decisive?.failureClass?.mayLieInSource ?? (decisive.flatMap(stack.trace) != nil)
    mayLieInNewImage =
      mayBeCodeError
      && changes.contains { $0.shown.service == root && $0.shown.changesImage && !$0.isProven }
    let concerned = self.servers.union([root])
    hasChangedSecret =
      decisive?.failureClass == .wrongCredentials
      && changes.contains { $0.isHidden && !$0.isProven && concerned.contains($0.shown.service) }
    let failsOpenly = incident?.outage?.line?.service == root
    statesOwnReason =
      decisive?.failureClass.map { known in !known.isAboutPeer } ?? (mayBeCodeError || failsOpenly)
    errors = stack.errors[root] ?? []
    refusedSince =
      stack.findings.all.first { $0.service == root && $0.values["one-route"] != nil }?.first
  }

  private static func webServers(of client: String, in model: Stack) -> Set<String> {
    let connections = model.services.filter { service in service.name == client }
      .flatMap(model.connections)
    let byServer = Dictionary(grouping: connections) { link in model.server(of: link)?.name }
    let web = byServer.filter { _, links in
      links.allSatisfy { link in ["http", "https"].contains(link.endpoint.scheme) }
    }
    return Set(web.keys.compactMap(\.self))
  }
}
