import Basics
import Findings

/// Decides in which service an outage began, whether it is over or not.
///
/// The first row that names a service decides. The comment above each row gives a case that it is for.
enum RootTable {
  struct RootRow: Sendable {
    let basis: Outage.Basis
    let root: @Sendable (OutageOnset) -> String?

    init(_ basis: Outage.Basis, root: @escaping @Sendable (OutageOnset) -> String?) {
      self.basis = basis
      self.root = root
    }
  }

  static let rows: [RootRow] = [
    // The proxy itself was stopped.
    RootRow(.ended) { $0.outage.kind == .down ? $0.outage.front : nil },
    // A scheduler logs `another run holds the lock, skipping`.
    RootRow(.logged) { $0.outage.line?.service },
    // The application is deployed, and then raises `KeyError` at each request.
    RootRow(.logged) { $0.endedServer.flatMap($0.raisingExceptions) },
    // Redis is killed for its memory again and again.
    RootRow(.ended) { $0.endedServer },
    // The application logs `cache:6379: OOM command not allowed`.
    RootRow(.named) { $0.namedPeer { !$0.service.isProxy } },
    // The checkout is slow, and so are the quotes that it asks for, or the queries of its database.
    RootRow(.waited) { $0.innermostWaiting },
    // PostgreSQL logs `No space left on device`, and its client repeats that.
    RootRow(.logged) { $0.deepestWithOwnError },
    // The application was deployed, failed, and was deployed again; its log went with it.
    RootRow(.restarted) { $0.restartedServer },
    // The application answers 500 without a word, and the proxy passes that on.
    RootRow(.failedRequests) { $0.failingBehindFront },
    // PostgreSQL logs `column "stock" does not exist`, and nothing shows which client sent that.
    RootRow(.logged) { $0.lines.first(where: \.blamesClient)?.service.name },
    // nginx logs `connect() failed` with the address of its upstream.
    RootRow(.named) { $0.namedPeer { $0.service.isProxy } },
  ]

  /// The outage with its root, and with the line that shows its cause.
  static func explained(_ onset: OutageOnset) -> Outage {
    var outage = onset.outage
    outage.restarted = onset.restarted.map(\.name)
    outage.unlogged = onset.unlogged
    for row in rows {
      guard let root = row.root(onset) else { continue }
      (outage.root, outage.basis) = (root, row.basis)
      break
    }
    let root = outage.root
    let witnesses = onset.lines.filter { $0.meaning.peers.contains(root) }.map(\.service.name)
    outage.affected = outage.affected.union(witnesses).subtracting([root])
    outage.replica = onset.onlyReplica(of: root)
    let error = onset.line(about: root).map { line in
      var result = line.service.line(line.kind, at: line.burst.first)
      (result.evidence.text, result.failureClass) = (line.meaning.text, line.meaning.failureClass)
      return result
    }
    outage.line = outage.line ?? onset.waits.first { $0.service == root } ?? error
    return outage
  }
}

/// The conditions of the root table.
extension OutageOnset {
  /// The front and all that it needs, the nearest first; nil where its connections are unknown.
  private var reach: [String]? {
    var found = [outage.front]
    var next = 0
    while next < found.count, found.count < OutagePolicy.maxServices {
      let servers = services.first { $0.name == found[next] }?.dependencies ?? []
      found += servers.subtracting(found).sorted()
      next += 1
    }
    return found.count > 1 ? found : nil
  }

  /// Whether failures of the front can come from a service.
  private func mayCause(_ name: String) -> Bool { reach?.contains(name) ?? !callsFront(name) }

  /// Whether a service logs failed requests to the front's URL, and so is its client.
  private func callsFront(_ name: String) -> Bool {
    guard name != outage.front, let service = services.first(where: { $0.name == name }) else {
      return false
    }
    let urls = ["://\(outage.front)/", "://\(outage.front):"]
    return service.activity.routes.contains { route in
      route.failures.count > 0 && urls.contains { route.text.contains($0) }
    }
  }

  /// A program that ends because its own server is gone is no root.
  fileprivate var endedServer: String? {
    ended.first { service in
      mayCause(service.name)
        && !lines.contains { $0.service.name == service.name && !$0.meaning.peers.isEmpty }
    }?.name
  }

  fileprivate func raisingExceptions(_ name: String) -> String? {
    lines.first { line in
      line.service.name == name && line.meaning.isException
        && line.burst.count >= HealthPolicy.minRepeats
    }?.service.name
  }

  fileprivate func namedPeer(by isWitness: (Line) -> Bool) -> String? {
    let naming = lines.filter { isWitness($0) && $0.meaning.failureClass?.isAboutClient != true }
    // A client that fails since its own start may have a wrong address, so the peer must show a fault.
    let troubled = Set((lines.map(\.service) + ended + restarted).map(\.name))
    let named = naming.flatMap { line in
      let hasWorked = !deployed.contains(line.service.name)
      return line.meaning.peers.filter { hasWorked || troubled.contains($0) }
    }.filter { $0 != outage.front && mayCause($0) }
    // A service that names another in turn passes the failure on, and one that refuses a login works.
    return named.first { name in
      let own = lines.first { $0.service.name == name }
      return !(own?.blamesClient == true && own?.meaning.failureClass == .wrongCredentials)
        && !naming.contains { $0.service.name == name && !$0.meaning.peers.isEmpty }
    }
  }

  fileprivate var innermostWaiting: String? {
    guard outage.isOfWaiting else { return nil }
    // Where connections are unknown, a server's work is a part of its caller's, and so is shorter.
    let slowed = outage.slowWork.map(\.service).distinct().reversed()
    let names =
      (waits.map(\.service).filter { !slowed.contains($0) } + slowed + outage.affected.sorted())
      .filter { $0 != outage.front && mayCause($0) }
    return names.first { name in
      services.first { $0.name == name }?.dependencies.isDisjoint(with: names) ?? false
    }
  }

  /// The replica that fails, waits or is silent, if all others work.
  fileprivate func onlyReplica(of root: String) -> String? {
    func isDuring(_ burst: Burst) -> Bool {
      burst.count >= HealthPolicy.minRepeats
        && outage.overlaps(burst.first.time, burst.last.time, within: 0)
    }
    let replicas = services.first { $0.name == root }?.replicas ?? [:]
    let faulty = replicas.filter { _, activity in
      let slow = activity.routes.filter { outage.slowWork.map(\.route).contains($0.text) }
        .compactMap(\.timing?.longWork.first?.bursts)
      let errors = activity.kinds.filter { $0.role == .error }.map(\.bursts)
      let works = activity.intervals.all.contains { interval in
        interval.counts.requests > 0
          && outage.overlaps(activity.intervals.start(of: interval), nil, within: -OutagePolicy.lag)
      }
      return ([activity.failures] + slow + errors).flatMap(\.kept).contains(where: isDuring)
        || activity.requests > 0 && !works
    }
    return faulty.count == 1 ? faulty.first?.key : nil
  }

  fileprivate var deepestWithOwnError: String? {
    let own = lines.filter {
      !$0.passesOn && !$0.blamesClient && !$0.isAside && mayCause($0.service.name)
    }
    let needed = Set(own.flatMap(\.service.dependencies))
    // Where connections are unknown, a server is the one that serves no requests, raises no
    // exception, and has said that it is ready.
    func depth(_ line: Line) -> (Int, Int) {
      let isServer =
        line.service.activity.requests == 0 && !line.meaning.isException
        && line.service.log.ready != nil
      return (needed.contains(line.service.name) ? 1 : 0, isServer ? 1 : 0)
    }
    return own.max { depth($0) < depth($1) }?.service.name
  }

  fileprivate var restartedServer: String? {
    restarted.first { $0.name != outage.front && mayCause($0.name) }?.name
  }

  fileprivate var failingBehindFront: String? {
    let failing = services.filter { service in
      service.name != outage.front && mayCause(service.name)
        && service.activity.failures.kept.contains { burst in
          burst.count >= HealthPolicy.minRepeats
            && outage.overlaps(burst.first.time, burst.last.time, within: 0)
        }
    }
    let deepest = failing.first { service in
      service.dependencies.isDisjoint(with: failing.map(\.name))
    }
    // A client that logs its requests is in front of the proxy, not behind it.
    let front = services.first { $0.name == outage.front }
    return front?.isProxy == true || reach != nil ? deepest?.name : nil
  }

  /// The root's own line, else one that names it, else the refusal that one of its servers logged.
  fileprivate func line(about root: String) -> Line? {
    let candidates =
      lines.filter { $0.service.name == root && !$0.passesOn }
      + lines.filter { $0.meaning.peers.contains(root) && !$0.service.isProxy }
      + lines.filter(\.blamesClient)
      + lines.filter { $0.service.name == root || $0.service.name == outage.front }
    return candidates.first
  }

  fileprivate var unlogged: [String] {
    guard let last = outage.last else { return [] }
    return services.filter { service in
      guard let start = service.log.start, mayCause(service.name) else { return false }
      return start.seconds(since: last) > -OutagePolicy.lag && service.log.ready != nil
    }.map(\.name)
  }
}
