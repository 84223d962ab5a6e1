import Findings

/// Checks reachability, readiness, access, modules and versions.
enum ReachabilityChecks {
  static func findings(_ cluster: ClusterView) -> [Finding] {
    cluster.views.flatMap { view in
      readiness(view) + deniedAccess(view) + failedLists(view) + modules(view)
    } + versions(cluster)
  }

  private static func readiness(_ view: NodeView) -> [Finding] {
    let subject = Subject.service(view.service)
    let sample = [(view.source(.ready), "HTTP \(view.ready ?? 0)")]
    switch view.ready {
    case 200:
      return [Finding(api: "ready", about: subject, samples: sample)]
    case .some(0) where !view.isReachable:
      return [Finding(api: "unreachable", about: subject, samples: sample)]
    case .some(let status) where status != 0 && status != 401:
      return [
        Finding(
          api: "not-ready", title: "The node says that it is not ready (HTTP \(status))",
          about: subject, samples: sample)
      ]
    default:
      return []
    }
  }

  private static func deniedAccess(_ view: NodeView) -> [Finding] {
    guard view.isUnauthorized else { return [] }
    let refused = view.failures.values.filter { [401, 403].contains($0.status) }
      .sorted { $0.source < $1.source }
    return [
      Finding(
        api: "unauthorized", about: .service(view.service),
        samples: refused.prefix(1).map { ($0.source, $0.message) })
    ]
  }

  private static func failedLists(_ view: NodeView) -> [Finding] {
    var result: [Finding] = []
    for (request, name) in [
      (SavedResponse.APIRequest.nodesVerbose, "nodes-failed"), (.statistics, "statistics-failed"),
    ] {
      guard let failure = view.failures[request], failure.status >= 500 else { continue }
      result.append(
        Finding(
          api: name, about: .service(view.service), samples: [(failure.source, failure.message)],
          values: peer(failure.message)))
    }
    if let failure = view.failures[.schema], failure.message.contains("leader not found") {
      result.append(
        Finding(
          api: "schema-without-leader", about: .service(view.service),
          samples: [(failure.source, failure.message)]))
    }
    return result
  }

  /// The peer and address in `node: node3: send http request: Get "http://10.0.0.3:7101/…"`.
  private static func peer(_ message: String) -> [String: [String]] {
    var values: [String: [String]] = [:]
    let words = message.split(separator: " ")
    if words.count > 1, words[0] == "node:" {
      values["peer"] = [words[1].hasSuffix(":") ? String(words[1].dropLast()) : String(words[1])]
    }
    if let start = message.firstRange(of: "http://")?.upperBound {
      values["address"] = [String(message[start...].prefix { $0 != "/" && $0 != "\"" })]
    }
    return values
  }

  private static func modules(_ view: NodeView) -> [Finding] {
    let used = (view.schema ?? view.localSchema)?.flatMap(\.usedModules)
    return view.moduleFailures.sorted { $0.key < $1.key }.map { name, error in
      // A module that no collection uses breaks nothing.
      Finding(
        api: "module-failed", severity: used?.contains(name) == false ? .warning : .error,
        about: .service(view.service), samples: [(view.source(.meta), "\(name): \(error)")],
        values: ["module": [name]])
    }
  }

  private static func versions(_ cluster: ClusterView) -> [Finding] {
    let versions = Set(cluster.views.compactMap(\.version))
    guard versions.count > 1 else { return [] }
    return [
      Finding(
        api: "versions-differ",
        samples: cluster.views.compactMap { view in
          view.version.map { (view.source(.meta), "\(view.service): \($0)") }
        }, values: ["versions": versions.sorted()])
    ]
  }
}
