import ComposeFile
import Docker
import StackModel
import Testing

/// Which container of `docker run` a host name means.
struct MeantContainerTests {
  private static func container(_ name: String, _ image: String, on network: String) throws
    -> ContainerInspection
  {
    let json = """
      [{"Id":"\(name)","Name":"/\(name)","Config":{"Image":"\(image)"},
      "State":{"Status":"running","Running":true},"NetworkSettings":{"Networks":{"\(network)":{}}}}]
      """
    return try #require(try ContainerInspection.list(json: Array(json.utf8)).first)
  }

  @Test(arguments: [
    ("blog-store", "shop", "blog-store"), ("db", "shop", "shop-store"),
    ("redis", "bridge", "queue"),
    // Two databases fit equally well, and nothing fits a mail server.
    ("db", "bridge", nil), ("smtp", "shop", nil),
  ])
  func exactlyOneContainerMustFit(host: String, network: String, meant: String?) throws {
    let others = [
      try Self.container("shop-store", "postgres:17", on: "shop"),
      try Self.container("blog-store", "postgres:17", on: "blog"),
      try Self.container("queue", "redis:8", on: "bridge"),
    ]
    let client = try Self.container("api", "shop:1", on: network)
    let found = MeantContainer(host: host, product: nil, of: client, among: others)
    #expect(found?.container.name == meant)
  }

  @Test(arguments: [
    ("shop-postgres", true), ("postgres-db-1", true), ("postgres-exporter", false),
    ("shop-mail", false),
  ])
  func aWrongHostGetsTheNeighbourWhoseNameEndsWithIt(name: String, isMeant: Bool) throws {
    let client = """
      [{"Id":"api","Name":"/api","Config":{"Image":"shop:1","Env":["DB_HOST=postgres"]},
      "State":{"Status":"exited"},"NetworkSettings":{"Networks":{"shop":{}}}}]
      """
    let all =
      try ContainerInspection.list(json: Array(client.utf8))
      + [Self.container(name, "debian:12", on: "shop")]
    let engine = EngineRecords(inspections: EngineRecords.Sourced(all))
    let site = Site(all)
    let stack = Stack(DescribedProject(all, at: site)?.project, engine: engine, site: site)
    #expect(stack.mismatches.map(\.server) == [isMeant ? name : nil])
  }
}
