import Testing

/// One Weaviate node and its application, from the files to the report.
struct WeaviateApplicationTests {
  private static func stack(nodes: [String] = ["w"]) -> WeaviateStack {
    var stack = WeaviateStack()
    let services = nodes.map { name in
      """
        \(name):
          image: \(WeaviateStack.image)
          volumes: ['./\(name):/data']
          environment:
            CLUSTER_HOSTNAME: node1

      """
    }
    stack.files["compose.yaml"] =
      "services:\n\(services.joined())  app: {build: ., environment: {URL: 'http://w:8080'}}\n"
    for name in nodes { stack.respond(name, "ready", 200) }
    return stack
  }

  @Test(arguments: [
    ("ERROR search: invalid pagination params: query maximum results exceeded", true),
    ("INFO search: 10 results", false),
  ])
  func anErrorInTheClientsLogChangesTheNode(line: String, isChanged: Bool) throws {
    var stack = Self.stack()
    stack.keepLogging("app", line)
    #expect(try stack.report().contains("+      QUERY_MAXIMUM_RESULTS") == isChanged)
  }

  @Test(arguments: [
    (
      "could not find enough weaviate nodes for replication: 1 available, 2 requested",
      "factor-above-nodes"
    ),
    (#"Cannot query field "rerank" on type "NoteAdditional"."#, "generative-module-off"),
    ("cannot have both shardingConfig and multiTenancyConfig", "schema-contradictory"),
  ])
  func aRefusalThatOnlyTheClientLogsIsTheCause(answer: String, cause: String) throws {
    var stack = Self.stack()
    stack.keepLogging("app", "ERROR the request failed: \(answer)")
    #expect(try stack.report().contains(#""cause": "weaviate/\#(cause)""#))
  }

  @Test(arguments: [("Weaviate is not ready", true), ("the price list is not ready", false)])
  func localhostIsBlamedIfTheErrorMissesWeaviate(error: String, isBlamed: Bool) throws {
    var stack = Self.stack()
    stack.files["compose.yaml"] = """
      services:
        weaviate: {image: '\(WeaviateStack.image)', ports: ['8080:8080']}
        app: {build: ., ports: ['80:80'], environment: {WEAVIATE_URL: 'http://localhost:8080'}}

      """
    stack.keepLogging("app", "ERROR RuntimeError: \(error)")
    #expect(try stack.report().contains("http://weaviate:8080") == isBlamed)
  }

  @Test func independentNodesMayHaveOneName() throws {
    var stack = Self.stack(nodes: ["w", "other"])
    for name in ["w", "other"] {
      stack.files["logs/\(name).log"] = """
        {"level":"info","msg":"construct a new raft node","name":"node1","time":"2026-01-01T10:00:00Z"}

        """
    }
    #expect(try !stack.report().contains("weaviate/node-name-duplicate"))
  }

  @Test(arguments: [true, false])
  func aDowngradeCountsOnlyWithData(hasState: Bool) throws {
    var stack = Self.stack()
    let events = [
      ("create", "a", "1.39.0"), ("start", "a", "1.39.0"), ("die", "a", "1.39.0"),
      ("destroy", "a", "1.39.0"), ("create", "b", "1.32.5"), ("start", "b", "1.32.5"),
    ]
    for (second, (action, id, version)) in events.enumerated() {
      stack.files["events.jsonl", default: ""] += """
        {"Type":"container","Action":"\(action)","Actor":{"ID":"\(id)","Attributes":{"name":"\(id)",\
        "image":"semitechnologies/weaviate:\(version)","com.docker.compose.service":"w"}},\
        "time":\(1_767_261_600 + second)}

        """
    }
    stack.files["logs/w.log"] = """
      {"hasState":\(hasState),"level":"info","msg":"raft init","time":"2026-01-01T10:00:06Z"}

      """
    #expect(try stack.report().contains("container/image-downgraded") == hasState)
  }
}
