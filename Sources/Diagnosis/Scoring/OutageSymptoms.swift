/// What follows from a service that does not answer: what its clients write, and what the engine says of
/// it and of those who wait for it.
///
/// A cause that ends a service says `explains: [a-stopped-service]`.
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

  /// A list of a cause's file with the findings in place of the name.
  static func spelledOut(_ patterns: [String]) -> [String] {
    patterns.flatMap { $0 == name ? findings : [$0] }
  }
}
