import Testing

/// The advice for reads that fail with a conflict about a delete.
struct DeleteConflictReportTests {
  @Test(arguments: [true, false])
  func `The strategy replaces the fill only if the replicas are known to be alike`(areAlike: Bool)
    throws
  {
    var stack = WeaviateStack()
    for service in ["node1", "node2"] {
      stack.run(service, volume: service)
      stack.respond(service, "ready", 200)
      stack.respond(
        service, "schema-local", 200,
        #"{"classes":[{"class":"Article","replicationConfig":{"factor":2}}]}"#)
      guard areAlike else { continue }
      stack.respond(
        service, "count-Article", 200,
        #"{"data":{"Aggregate":{"Article":[{"meta":{"count":27}}]}}}"#)
    }
    stack.keepLogging(
      "node1",
      #"{"class":"Article","level":"error","#
        + #""msg":"read repair error: conflict: object has been deleted on another replica"}"#)
    let report: String = try stack.report()
    #expect(report.contains("deletionStrategy to TimeBasedResolution"), "\(report)")
    #expect(report.contains("Resolve the missed deletes") == !areAlike, "\(report)")
  }
}
