import ComposeFile
import Findings
import StackModel
import Testing

@testable import Docker

struct DataLossTests {
  private static let folder = "/var/lib/postgresql/data"
  private static let anonymous = String(repeating: "a", count: 64)

  private static func container(volume: String?, at path: String = folder) -> ContainerInspection {
    var container = ContainerInspection()
    (container.name, container.service, container.image) = ("shop-db-1", "db", "postgres:16")
    container.state.started = Timestamp(nanoseconds: 1)
    container.mounts = [volume].compactMap(\.self).map { name in
      ContainerMount(type: "volume", name: name, source: "", destination: path, isWritable: true)
    }
    return container
  }

  private static func loss(of container: ContainerInspection, settings: String = "") -> DataLoss {
    let text = "services: {db: {image: 'postgres:16', \(settings)}}\nvolumes: {data: {}}\n"
    let project = ComposeProject { path in path == "compose.yaml" ? Array(text.utf8) : nil }
    var service = DeployedService("db")
    (service.written, service.inspection) = (project[service: "db"], container)
    service.dataFolder = folder
    var stack = Deployment(services: [service])
    stack.assessDataLoss(in: project, containers: [container], FindingSet())
    return stack.services[0].dataLoss
  }

  @Test(arguments: [(anonymous, true), ("shop_data", false)])
  func aWrittenMountIsARiskUntilTheContainerHasIt(volume: String, isRisk: Bool) {
    let loss = Self.loss(
      of: Self.container(volume: volume), settings: "volumes: ['data:\(Self.folder)']")
    #expect((loss.exposed?.isRisk == true) == isRisk)
  }

  @Test func aDatabaseWithoutAnyMountIsExposedButNoRisk() {
    #expect(Self.loss(of: Self.container(volume: Self.anonymous)).exposed?.isRisk == false)
  }

  @Test(arguments: [(folder, true), ("/tmp", false)])
  func onlyATmpfsAtTheDataFolderKeepsTheDataInMemory(path: String, isInMemory: Bool) {
    let loss = Self.loss(of: Self.container(volume: nil), settings: "tmpfs: [\(path)]")
    #expect(loss.isInMemory == isInMemory)
  }

  @Test(
    arguments: [
      ("/srv/db/a", .volume), ("/srv/db/run/a", .tmpfs), ("/srv/a", .tmpfs),
      ("/srv2", .containerLayer),
    ] as [(String, DataPlace.Storage)])
  func theInnermostMountDecidesTheStorage(path: String, storage: DataPlace.Storage) {
    var container = Self.container(volume: "shop_data", at: "/srv/db")
    container.tmpfsPaths = ["/srv", "/srv/db/run"]
    #expect(container.place(of: path).storage == storage)
  }
}
