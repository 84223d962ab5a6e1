/// The findings that a stopped service produces in its clients' logs and in the engine's state.
///
/// A cause file refers to them as `explains: [a-stopped-service]`.
enum OutageSymptoms {
  static let name = "a-stopped-service"

  static let findings = [
    "app/refused", "app/reset", "app/unreachable",
    "app/unresolved", "container/exited-nonzero", "container/not-running",
    "container/peer-not-running", "container/restart-loop", "container/service-down",
    "container/service-removed", "container/start-dependency-unhealthy",
    "container/start-dependency-failed",
    "container/unhealthy", "dotnet/uncaught", "go/panic",
    "haproxy/*", "http/*", "java/application-failed",
    "java/link-failure", "java/pool-exhausted", "java/uncaught",
    "mariadb/gone-away", "mongodb/server-selection", "nginx/could-not-resolve",
    "nginx/host-not-found", "nginx/no-live-upstreams", "nginx/upstream-closed",
    "nginx/upstream-refused", "nginx/upstream-unreachable", "node/fetch-failed",
    "node/unhandled-rejection", "postgres/connection-lost", "python/celery-broker",
    "python/traceback", "redis/connection-lost",
  ]

  /// Expands `a-stopped-service` in a list of finding patterns.
  static func spelledOut(_ patterns: [String]) -> [String] {
    patterns.flatMap { $0 == name ? findings : [$0] }
  }
}
