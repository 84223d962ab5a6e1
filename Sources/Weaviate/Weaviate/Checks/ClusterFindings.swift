import BuiltInPatterns
package import Findings
import YAML

/// Runs the checks on the nodes' responses; all findings are of kind `api`.
package enum ClusterFindings {
  /// The log findings that each API finding ends, as ids or `prefix/*`.
  ///
  /// Errors about joins, elections and lost peers no longer hold once all nodes are one ready
  /// cluster. Errors that a client or a module's provider causes go on while a node is ready, so
  /// they are not listed.
  package static let endings: [String: [String]] = [
    // The requests of logtriage itself leave these lines, if its key is that of an application.
    "weaviate/api/ready": ["weaviate/auth/survey-denied"],
    "weaviate/disk-freed": ["weaviate/disk/set-readonly"],
    "weaviate/api/shards-writable": [
      "weaviate/shard/read-only", "weaviate/shard/read-only-disk",
      "weaviate/shard/read-only-memory", "weaviate/shard/write-refused-read-only",
      "weaviate/request/disk-read-only",
    ],
    // Peers quote these errors in their own logs, where no restart of the damaged node ends them.
    "weaviate/api/replicas-alike": [
      "weaviate/shard/load-failed", "weaviate/shard/init-panic",
      "weaviate/storage/commit-log-corrupt", "weaviate/storage/vector-index-unreadable",
    ],
    "weaviate/api/whole": ["raft", "gossip", "replication", "startup", "logs"].map {
      "weaviate/\($0)/*"
    }
      + moduleStartErrors.map { "weaviate/module/\($0)" } + peerErrors.map { "weaviate/api/\($0)" },
  ]

  private static let moduleStartErrors: [String] = [
    "not-ready", "never-ready", "init-failed", "load-failed", "contextionary-waiting",
    "variable-missing", "missing", "class-unparsable",
  ]
  /// Request errors that a missing peer or leader can cause.
  private static let peerErrors: [String] = [
    "class-not-found-peer", "collection-missing", "local-index-not-found", "request-without-leader",
    "schema-read-no-leader", "peer-data-port-unreachable", "data-port-no-http",
    "node-status-missing", "not-all-classes-local", "deadline", "request-failed", "batch-failed",
    "batch-references-failed", "grpc-port-busy", "graphql-rebuild-failed", "hybrid-failed",
    "client-timeout", "object-expiry-failed",
  ]

  /// Runs all checks; pass a `Placement` to avoid computing it twice for a large cluster.
  package static func all(of cluster: ClusterView, _ placement: Placement? = nil) -> [Finding] {
    guard !cluster.views.isEmpty else { return [] }
    let placement = placement ?? Placement(cluster)
    return ReachabilityChecks.findings(cluster) + LeadershipChecks.findings(cluster)
      + MembershipChecks.findings(cluster) + SchemaChecks.findings(cluster)
      + PlacementChecks.findings(cluster, placement) + CountChecks.findings(cluster, placement)
      + ClusterIntactCheck.findings(cluster) + AddressCheck.findings(cluster)
      + ReadCheck.findings(cluster) + LossChecks.neverStored(cluster, placement)
      + IndexChecks.findings(cluster) + DepartureCheck.findings(cluster, placement)
  }
}

extension Finding {
  private static let rows: [String?: [YAMLNode]] = Dictionary(
    grouping: BuiltInPatterns.table("weaviate-findings"), by: \.["id"]?.text)

  /// The severity and the texts of an id in `weaviate-findings.yaml`; without a row, the id is the title.
  static func row(_ id: String) -> (severity: Severity, title: String, proves: String) {
    func text(_ key: String) -> String { rows[id]?.first?[key]?.text ?? "" }
    let title = rows[id]?.first?["title"]?.text ?? id
    return (Severity(rawValue: text("severity")) ?? .error, title, text("proves"))
  }

  /// A finding of kind `log` that sums up those of several lines; its row has what is not given.
  init(
    log name: String, title: String? = nil, from sources: [Finding], count: Int? = nil,
    about subject: Subject? = nil,
    values: [String: [String]] = [:], fixes: [SettingChange] = []
  ) {
    let id = "weaviate/\(name)"
    let row = Self.row(id)
    self.init(
      id: id, kind: .log, severity: row.severity, title: title ?? row.title, proves: row.proves,
      subject: subject, count: count ?? max(sources.count, 1),
      first: sources.compactMap(\.first).min(),
      last: sources.compactMap(\.last).max(), samples: sources.compactMap(\.samples.first),
      values: values, fixes: fixes)
  }

  /// A finding of kind `api`; its row has what is not given.
  init(
    api name: String, severity: Severity? = nil, title: String? = nil, proves: String? = nil,
    about subject: Subject? = nil, samples: [(source: String, text: String)] = [],
    values: [String: [String]] = [:], fixes: [SettingChange] = []
  ) {
    let id = "weaviate/api/\(name)"
    let row = Self.row(id)
    self.init(
      id: id, kind: .api, severity: severity ?? row.severity, title: title ?? row.title,
      proves: proves ?? row.proves, subject: subject,
      samples: samples.map { Evidence(source: $0.source, text: $0.text) }, values: values,
      fixes: fixes)
  }
}

extension ClusterView {
  /// The subject of a node: its service where known, else the node.
  func subject(_ node: String) -> Subject { service(of: node).map(Subject.service) ?? .node(node) }
}
