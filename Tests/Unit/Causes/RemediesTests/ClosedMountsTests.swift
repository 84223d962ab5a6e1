@testable import Diagnosis
@testable import Remedies
@testable import StackModel
import Testing

struct ClosedMountsTests {
  typealias Mount = DeployedService.Mount

  /// A mount for user 1000; with an owner, a check has seen it.
  private static func mount(
    _ source: String, _ target: String, _ contents: Mount.Contents? = nil, owner: UInt32? = nil,
    isOpenToOwner: Bool = true
  ) -> Mount {
    var mount = Mount(source: source, target: target, isReadOnly: false)
    (mount.writer, mount.contents) = ("1000", contents)
    mount.access = owner.map {
      Mount.Access(
        owner: $0, writer: 1000, isWritable: $0 == 1000 && isOpenToOwner,
        isOpenToOwner: isOpenToOwner)
    }
    return mount
  }

  private static func scope(_ mounts: [Mount], path: String = "/srv/data/x") -> StepScope {
    var service = DeployedService("app")
    (service.container, service.runningImage, service.mounts) = ("app-1", "app", mounts)
    return StepScope(
      stack: Deployment(services: [service]), services: ["app"], found: ["path": [path]])
  }

  private static func actions(_ mounts: Mount...) -> [ContainerOperation.Action] {
    let scope = scope(mounts)
    return ClosedMounts(of: scope.stack.services[0], scope).actions
  }

  private static let named = mount("data", "/srv/data", owner: 0)
  private static let chown = ContainerOperation.Action.changeOwner("1000", path: "/srv/data")

  @Test(arguments: [mount("keys", "/keys", owner: 0), mount("./keys", "/keys", .data)])
  func anotherMountWithTheSameFaultIsRepairedToo(other: Mount) {
    #expect(Self.actions(Self.named, other) == [Self.chown, .changeOwner("1000", path: "/keys")])
  }

  @Test(arguments: [
    mount("keys", "/keys", owner: 1000), mount("keys", "/keys", owner: 1500),
    mount("keys", "/keys"), mount("./src", "/src", owner: 0),
    mount("media", "/media", .userFiles, owner: 0), mount("./site", "/srv", .data, owner: 0),
    mount("/home/anna", "/keys", .data, owner: 0),
  ])
  func anyOtherMountStaysAsItIs(other: Mount) {
    #expect(Self.actions(Self.named, other) == [Self.chown])
  }

  @Test func aMountWithTheUsersFilesInsideIsNotChanged() {
    #expect(Self.actions(Self.named, Self.mount("./themes", "/srv/data/themes")).isEmpty)
  }

  @Test(arguments: [(1000, []), (0, [chown])] as [(UInt32, [ContainerOperation.Action])])
  func aFolderThatIsClosedToItsOwnerGetsAMode(owner: UInt32, first: [ContainerOperation.Action]) {
    let closed = Self.mount("data", "/srv/data", owner: owner, isOpenToOwner: false)
    #expect(Self.actions(closed) == first + [.changeMode("u+rwX", path: "/srv/data")])
  }

  @Test(arguments: [(chown, true), (.unpause, false)])
  func aNewOwnerIsNotLostToANewContainer(first: ContainerOperation.Action, restarts: Bool) {
    let stack = Self.scope([Self.named]).stack
    let steps = [first, .recreate(.named, isForced: true)].map {
      Remedy.Step("", operations: [stack.operation($0, on: stack.services[0])])
    }
    let last = RemedyWriter.keepingNewOwners(steps, stack).last?.operations.first
    #expect((last?.action == .restart) == restarts)
  }

  @Test(arguments: [("./data/postgres", true), ("./data/", true), ("./data-old", false)])
  func aFolderWithTheFilesOfAnotherServiceIsNotChanged(source: String, isLeft: Bool) {
    let own = Self.scope([Self.mount("./data", "/srv/data", .data, owner: 0)]).stack.services[0]
    var other = DeployedService("db")
    other.mounts = [Self.mount(source, "/var/lib/db")]
    let scope = StepScope(
      stack: Deployment(services: [own, other]), services: ["app"], found: ["path": ["/srv/data/x"]]
    )
    #expect(ClosedMounts(of: own, scope).actions.isEmpty == isLeft)
  }

  @Test func oneCommandNamesAllPaths() throws {
    let scope = Self.scope([Self.named, Self.mount("keys", "/keys", owner: 0)])
    let operations = try OperationTemplate(name: .makeWritable).operations(on: nil, scope)
    #expect(ContainerOperation.command(of: operations)?.hasSuffix("1000 /srv/data /keys") == true)
  }

  @Test(arguments: [("/srv/data/key", true), ("/srv/data/../../etc", false), ("/etc/key", false)])
  func onlyAPathInsideAMountMayChangeItsMode(path: String, mayChange: Bool) {
    #expect((Self.scope([Self.named], path: path).command("{changeable-path}") != nil) == mayChange)
  }
}
