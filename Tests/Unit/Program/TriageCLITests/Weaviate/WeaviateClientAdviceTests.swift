import Testing

@testable import TriageCLI

/// What a report says of a client that a working node refuses, or that does not reach it.
struct WeaviateClientAdviceTests {
  private func report(
    app: String = "WEAVIATE_URL: 'http://db:8080'", node: String = "", others: String = "",
    logging line: String, in service: String = "app"
  ) throws -> String {
    var stack = MadeStack()
    stack.add("app")
    stack.add("db", image: "semitechnologies/weaviate:1.32.5")
    stack.files["compose.yaml"] = """
      services:
        app:
          image: shop
          extra_hosts: ['host.docker.internal:host-gateway']
          environment: {\(app)}
        db:
          image: semitechnologies/weaviate:1.32.5
          ports: ['8081:8080']
          volumes: ['./data:/data']
          environment: {\(node)}
        \(others)

      """
    for second in 30...60 { stack.log(service, at: second, line) }
    return try stack.report()
  }

  @Test(arguments: [("anonymous", true), ("anna", false)])
  func `A refused anonymous user needs a key`(user: String, needsKey: Bool) throws {
    let text = try report(
      app: "WEAVIATE_URL: 'http://db:8080', WEAVIATE_API_KEY: ''",
      node: "AUTHORIZATION_ADMINLIST_ENABLED: 'true', AUTHORIZATION_ADMINLIST_USERS: boss",
      logging: "ERROR 403 forbidden: user '\(user)' has insufficient permissions to create schema")
    #expect(text.contains("Set WEAVIATE_API_KEY") == needsKey, "\(text)")
    #expect(text.contains("ADMINLIST") != needsKey, "\(text)")
  }

  @Test(arguments: [
    (
      "update_data [[Domain: data, Collection: Note, Tenant: north, Object: *]]",
      #"{"action": "update_data", "data": {"collection": "Note", "tenant": "north"}}"#
    ),
    ("read_roles [[Domain: roles]]", "add only this permission"),
  ])
  func `A role gets only the permission that was refused`(refused: String, advice: String) throws {
    let text = try report(
      node: "AUTHORIZATION_RBAC_ENABLED: 'true', AUTHORIZATION_RBAC_ROOT_USERS: boss",
      logging: "ERROR forbidden action: user 'anna' has insufficient permissions to \(refused)")
    #expect(text.contains(advice), "\(text)")
  }

  @Test(arguments: [("write", true), ("read", false)])
  func `An answer that comes too late names the write timeout`(verb: String, isLate: Bool) throws {
    let text = try report(
      logging:
        #"{"error":"\#(verb) tcp 10.0.0.2:8080->10.0.0.3:4000: i/o timeout","level":"error","#
        + #""hint":"Try --write-timeout=600s","msg":"i/o timeout","path":{"Path":"/v1/graphql"}}"#,
      in: "db")
    #expect(text.contains("[weaviate/write-timeout]") == isLate, "\(text)")
  }

  @Test(arguments: [("0.0.0.0:8080", true), ("10.1.2.3:9000", false)])
  func `The address for listening is blamed if the client dials it`(dialed: String, isCause: Bool)
    throws
  {
    let text = try report(
      app: "WEAVIATE_URL: 'http://0.0.0.0:8080'",
      logging: "ERROR dial tcp \(dialed): connect: connection refused")
    #expect(text.contains("the service is db") == isCause, "\(text)")
  }

  @Test(arguments: [("", true), (", environment: {UPSTREAM_URL: 'http://db:8080'}", false)])
  func `A host port of another service is blamed, unless that is a proxy`(
    setting: String, isCause: Bool
  ) throws {
    let url = "http://host.docker.internal:8080"
    let text = try report(
      app: "WEAVIATE_URL: '\(url)'", others: "site: {image: site, ports: ['8080:80']\(setting)}",
      logging: "ERROR job failed: Get \(url)/v1/meta: status code 404")
    #expect(text.contains("leads to site") == isCause, "\(text)")
  }

  @Test(arguments: [
    ("read repair error: conflict: object has been deleted on another replica", false),
    ("read error", true),
  ])
  func `A conflict about a delete is no split`(reason: String, isSplit: Bool) throws {
    let text = try report(logging: #"ERROR cannot achieve consistency level "ALL": \#(reason)"#)
    #expect(text.contains("cluster-membership") == isSplit, "\(text)")
  }
}
