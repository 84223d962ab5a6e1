import ComposeFile
@testable import Diagnosis
@testable import Docker
import Findings
@testable import Health
@testable import Remedies
import StackModel
import Testing

/// The rows of the table of operations, each with a case that `--yes` covers and one that it does not.
struct OperationTableTests {
  /// A service `it`, and a client of it where one is given.
  private struct Case {
    var settings: String
    var status = "running"
    var state = ServiceStatus.State.failing
    var client: (settings: String, state: ServiceStatus.State)?
    var nodes: Set<String> = []
    var isMountEmpty = false

    func judged(_ action: ContainerOperation.Action) -> Remedy {
      let others = client.map { "  client: {image: shop, \($0.settings)}\n" } ?? ""
      let text = "services:\n  it: {\(settings)}\n" + others
      let project = ComposeProject { $0 == "compose.yaml" ? Array(text.utf8) : nil }
      var container = ContainerInspection()
      container.service = "it"
      container.restartPolicy = project.services[0].restart?.value ?? "no"
      container.state.status = status
      container.state.isRunning = status == "running"
      container.state.started = status == "created" ? nil : Timestamp(nanoseconds: 1)
      var engine = EngineRecords()
      engine.inspections.values = [container]
      var service = DeployedService("it")
      service.mounts = [.init(source: "data", target: "/data", isReadOnly: false)]
      service.mounts[0].isEmpty = isMountEmpty
      var evidence = RemedyEvidence(
        stack: Deployment(services: [service]), findings: FindingSet(), containers: [container])
      evidence.model = Stack(project, engine: engine)
      evidence.clusterNodes = nodes
      let states = [("it", state)] + (client.map { [("client", $0.state)] } ?? [])
      for (name, state) in states {
        evidence.health[name] = ServiceHealth(
          ownStatus: ServiceStatus(name: name, state: state, reason: "", since: nil), symptoms: [],
          isDown: name == "it" && status != "running", isLooping: false, isDead: false,
          blamesPeer: false, start: nil, missedOnlyStartingServers: nil, pastTrouble: nil)
      }
      let step = Remedy.Step("", operations: [evidence.stack.operation(action, on: service)])
      return OperationTable(evidence: evidence).judged(
        Remedy(cause: "a/b", title: "", steps: [step]))
    }

    func isAsked(_ action: ContainerOperation.Action) -> Bool {
      judged(action).effect.kind == .needsAnswer
    }
  }

  @Test(arguments: [
    ("image: postgres", "running", true), ("image: rabbitmq", "running", true),
    ("image: postgres", "exited", false), ("image: nginx", "running", false),
  ])
  func aRunningStoreIsNotInterrupted(settings: String, status: String, isAsked: Bool) {
    #expect(Case(settings: settings, status: status).isAsked(.restart) == isAsked)
  }

  @Test(arguments: [("redis://it:6379", true), ("http://it:8000", false)])
  func anOwnImageIsAStoreByItsClients(address: String, isAsked: Bool) {
    let own = Case(settings: "image: own", client: ("environment: {URL: '\(address)'}", .failing))
    #expect(own.isAsked(.restart) == isAsked)
  }

  @Test(arguments: [
    ("command: sh /cents.sh", "exited", true), ("command: sh /cents.sh", "created", false),
    ("command: sh /cents.sh", "running", false), ("command: python3 migrate.py", "running", true),
    ("command: sh /cents.sh, restart: on-failure", "exited", false),
    ("command: sh /cents.sh, ports: ['80:80']", "exited", false),
    ("command: python3 worker.py", "exited", false),
  ])
  func aJobThatHasRunIsNotRepeated(settings: String, status: String, isAsked: Bool) {
    #expect(
      Case(settings: "image: shop, " + settings, status: status).isAsked(.recreate(.same))
        == isAsked)
  }

  @Test(arguments: [true, false])
  func onlyAnEmptyFolderChangesItsOwner(isEmpty: Bool) {
    let folder = Case(settings: "image: shop", isMountEmpty: isEmpty)
    #expect(folder.isAsked(.changeOwner("1000", path: "/data")) != isEmpty)
  }

  @Test(arguments: [(["nginx", "-s", "reload"], false), (["psql", "-c", "\\password"], true)])
  func aProgramInAContainerIsAskedUnlessItReloads(words: [String], isAsked: Bool) {
    #expect(Case(settings: "image: shop").isAsked(.run(words)) == isAsked)
  }

  @Test func aSingleNodeNeedsNoConsentOfACluster() {
    let node = Case(settings: "image: semitechnologies/weaviate", nodes: ["it"])
    #expect(node.judged(.recreate(.same)).effect.kind == .corrects)
  }

  @Test(arguments: [("running", RemedyEffect.Kind.interruptsCluster), ("exited", .corrects)])
  func aNodeThatRunsNeedsTheConsentOfItsCluster(status: String, kind: RemedyEffect.Kind) {
    let node = Case(
      settings: "image: semitechnologies/weaviate", status: status, nodes: ["it", "peer"])
    #expect(node.judged(.recreate(.same)).effect.kind == kind)
  }

  @Test(arguments: [
    ("image: memcached", "running", true), ("image: redis", "running", false),
    ("image: redis, command: [--save, '']", "running", true),
    ("image: redis, command: [--save, '']", "exited", false),
    ("image: redis, command: [--save, '', --appendonly, 'yes']", "running", false),
  ])
  func theMemoryOfACacheIsUnsavedData(settings: String, status: String, isObstacle: Bool) {
    let obstacles = Case(settings: settings, status: status).judged(.restart).obstacles
    #expect(obstacles.map(\.kind) == (isObstacle ? [.unsavedData] : []))
  }
}
