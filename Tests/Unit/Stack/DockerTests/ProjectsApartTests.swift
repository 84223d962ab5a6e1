import Docker
import Findings
import Testing

/// Services of the same name in several compose projects.
struct ProjectsApartTests {
  private static func services(_ projects: [String], home: String?) throws -> [String] {
    let list = projects.enumerated().map { index, project in
      """
      {"Id":"\(index)","Name":"/\(project)-db-1","State":{"Status":"running"},"Config":{"Labels":
      {"com.docker.compose.project":"\(project)","com.docker.compose.service":"db"}}}
      """
    }
    let text = "[" + list.joined(separator: ",") + "]"
    let records = EngineRecords(
      inspections: .init(try ContainerInspection.list(json: Array(text.utf8))))
    return records.separatingProjects(home: home).inspections.values.map(\.service)
  }

  @Test func servicesOfOneNameGetTheirProjectAsPrefix() throws {
    #expect(try Self.services(["shop", "blog"], home: nil) == ["shop/db", "blog/db"])
  }

  @Test func theHomeProjectKeepsPlainNames() throws {
    #expect(try Self.services(["shop", "blog"], home: "shop") == ["db", "blog/db"])
  }

  @Test func oneProjectIsLeftAlone() throws {
    #expect(try Self.services(["shop", "shop"], home: nil) == ["db", "db"])
  }

  @Test func aContainerIsReplacedAlsoWhenItsStartWasNotSeen() throws {
    func event(_ second: Int, _ action: String, _ id: String) -> String {
      "2026-01-01T00:00:0\(second)Z container \(action) \(id) (image=i, name=web)\n"
    }
    let events =
      event(1, "die", "a") + event(2, "create", "b") + event(3, "start", "b")
      + event(4, "destroy", "a")
    let records = EngineRecords(
      events: .init(ContainerEvent.list(lines: Array(events.utf8)).events))
    #expect(records.findings().contains { $0.id == "container/recreated" })
  }
}
