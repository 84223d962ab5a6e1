import ComposeFile
import Docker
import StackModel
import Testing

struct DataPlaceTests {
  private static let folder = "/var/lib/postgresql/data"
  private static let anonymous = String(repeating: "a", count: 64)

  private static func place(_ path: String, on mount: DataPlace.Mount?) -> DataPlace {
    DataPlace(of: path, among: [mount].compactMap(\.self))
  }

  private static func container(volume: String, at path: String) -> ContainerInspection {
    var container = ContainerInspection()
    (container.service, container.image) = ("db", "postgres:16")
    container.mounts = [
      ContainerMount(type: "volume", name: volume, source: "", destination: path, isWritable: true)
    ]
    return container
  }

  private static func pending(_ container: ContainerInspection, mounts: String) -> PendingChanges {
    let text = """
      services: {db: {image: 'postgres:16', volumes: [\(mounts)]}}
      volumes: {data: {}, other: {}}
      """
    let project = ComposeProject { path in path == "compose.yaml" ? Array(text.utf8) : nil }
    return PendingChanges(of: container, in: project)
  }

  @Test(
    arguments: [
      (.volume, .kept), (.hostFolder, .kept), (.tmpfs, .deletedAtStop),
      (nil, .deletedWithContainer),
    ] as [(DataPlace.Storage?, DataPlace.Fate)])
  func onlyADurableMountSurvivesWithoutAnyChange(storage: DataPlace.Storage?, fate: DataPlace.Fate)
  {
    let mount = storage.map { storage in DataPlace.Mount(storage, source: "a", at: "/data") }
    let place = Self.place("/data/db", on: mount)
    #expect(place.fate(in: place) == fate)
  }

  @Test func aLookIntoTheContainerOverrulesItsMounts() {
    let place = Self.place("/data", on: DataPlace.Mount(.volume, source: "a", at: "/data"))
    #expect(place.fate(in: place, isSeenInMemory: true) == .deletedAtStop)
  }

  @Test(arguments: [("/data", true), ("/new", false)])
  func aPartOfAVolumeIsKeptOnlyAtItsPath(target: String, isKept: Bool) {
    let old = DataPlace.Mount(.volume, source: "a", at: "/data", mayBeSubpath: true)
    let next = Self.place(target, on: DataPlace.Mount(.volume, source: "a", at: target))
    #expect(Self.place("/data", on: old).fate(in: next) == (isKept ? .kept : .leftBehind))
  }

  @Test(arguments: [
    ("data:\(folder)", false), ("data:\(folder)/", false), ("other:\(folder)", true),
    ("./data:\(folder)", true), ("data:/var/lib/postgresql", true), ("", true),
  ])
  func aNamedVolumeIsLeftBehindUnlessTheFileMountsItThere(mounts: String, isLeft: Bool) {
    let container = Self.container(volume: "shop_data", at: Self.folder)
    #expect((Self.pending(container, mounts: mounts).dataLeftBehind != nil) == isLeft)
  }

  @Test(arguments: [
    (folder, "", false), (folder, folder, false), (folder, "data:/var/lib/postgresql", false),
    (folder, "data:\(folder)", true), ("/var/lib/postgresql", "data:\(folder)", true),
  ])
  func anAnonymousVolumeIsLeftBehindOnlyIfAMountCoversIt(
    target: String, mounts: String, isLeft: Bool
  ) {
    let container = Self.container(volume: Self.anonymous, at: target)
    #expect((Self.pending(container, mounts: mounts).dataLeftBehind != nil) == isLeft)
  }

  @Test(arguments: [true, false])
  func aTmpfsHasDataToLoseOnlyWhileItsContainerRuns(isRunning: Bool) {
    var container = Self.container(volume: "shop_other", at: "/backups")
    container.tmpfsPaths = [Self.folder]
    container.state.isRunning = isRunning
    let pending = Self.pending(container, mounts: "data:\(Self.folder)")
    #expect((pending.dataLeftBehind != nil) == isRunning)
  }
}
