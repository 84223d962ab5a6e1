import ComposeFile
import Testing

@testable import Docker
@testable import StackModel

struct PendingChangesTests {
  private static let file = """
    services:
      a:
        image: redis:7
        command: redis-server --port 1
        environment: {A: "1", B: two, C: "${UNSET}"}
        volumes: [data:/data, ./conf:/etc/conf:ro, /anonymous]
        tmpfs: /run
    volumes: {data: }
    """

  private func changes(_ change: (inout ContainerInspection) -> Void) -> [PendingChanges.Change] {
    var container = ContainerInspection()
    (container.service, container.image) = ("a", "docker.io/library/redis:7")
    container.environment = ["A=1", "B=two", "C=", "PATH=/bin"]
    container.command = ["redis-server", "--port", "1"]
    container.mounts = [
      .init(type: "volume", source: "stack_data", destination: "/data", isWritable: true),
      .init(type: "bind", source: "/home/x/conf", destination: "/etc/conf", isWritable: false),
      .init(type: "volume", source: "0123abc", destination: "/anonymous/", isWritable: true),
    ]
    change(&container)
    let project = ComposeProject { $0 == "compose.yaml" ? Array(Self.file.utf8) : nil }
    return PendingChanges(of: container, in: project).changes
  }

  @Test(arguments: [
    ("store", "/new/db", false), ("store", "/new", true), ("other", "/new/db", true),
  ])
  func dataIsLeftBehindOnlyInAnotherFolder(volume: String, path: String, isLeft: Bool) {
    let file = """
      services:
        a:
          image: semitechnologies/weaviate:1.32.5
          environment: {PERSISTENCE_DATA_PATH: \(path)}
          volumes: ["\(volume):/new"]
      volumes: {\(volume): }
      """
    var container = ContainerInspection()
    (container.service, container.environment) = ("a", ["PERSISTENCE_DATA_PATH=/old/db"])
    container.mounts = [
      .init(type: "volume", source: "stack_store", destination: "/old", isWritable: true)
    ]
    let project = ComposeProject { $0 == "compose.yaml" ? Array(file.utf8) : nil }
    let pending = PendingChanges(of: container, in: project)
    #expect((pending.dataLeftBehind != nil) == isLeft)
    #expect(pending.changes.contains(where: \.replacesVolume) == isLeft)
  }

  @Test func aContainerMadeFromTheFileHasNone() { #expect(changes { _ in }.isEmpty) }

  @Test func eachKindOfDifferenceIsNamed() {
    #expect(changes { $0.environment[0] = "A=2" }.map(\.path) == ["environment.A"])
    #expect(changes { $0.environment.remove(at: 1) }.map(\.path) == ["environment.B"])
    #expect(changes { $0.image = "redis:6" }.map(\.path) == ["image"])
    #expect(changes { $0.image = "redis" }.map(\.path) == ["image"])
    #expect(changes { $0.command = ["redis-server"] }.map(\.path) == ["command"])
    #expect(changes { $0.mounts[0].source = "other" }.map(\.path) == ["volumes./data"])
    #expect(changes { $0.mounts[1].isWritable = true }.map(\.path) == ["volumes./etc/conf"])
    #expect(changes { $0.mounts.removeFirst() }.map(\.path) == ["volumes./data"])
  }

  @Test(arguments: [("A=2", 5), ("C=shell", nil)])
  func onlyAValueOfTheFilesHasALine(entry: String, line: Int?) {
    #expect(changes { $0.environment.append(entry) }.map(\.origin?.line) == [line])
  }
}
