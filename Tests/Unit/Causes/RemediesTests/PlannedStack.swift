import ComposeFile
@testable import Docker
import Findings
@testable import Health
import StackModel

@testable import Diagnosis
@testable import Remedies

/// A project in memory with one accepted cause, and the remedy that is planned for it.
struct PlannedStack {
  var files: [String: String]
  var findings: [Finding] = []
  var logs: [String: [String]] = [:]
  var activities: [String: Activity] = [:]
  var containers: [ContainerInspection] = []
  /// The one port on which a service is seen to listen.
  var listening: [String: Int] = [:]
  var limit: Cause.Limit?
  var site = Site()
  /// The changes that the cause file asks for.
  var changes: [SettingChange] = []
  /// The operation that the cause file asks for.
  var action: ContainerOperation.Action?
  var mountedFiles: [String: [(path: String, saved: Timestamp)]] = [:]
  private var health: [String: ServiceHealth] = [:]

  init(_ services: String, files: [String: String] = [:]) {
    let indented = services.split(separator: "\n").map { "  \($0)\n" }.joined()
    self.files = files.merging(["compose.yaml": "services:\n" + indented]) { $1 }
  }

  mutating func answered(_ service: String, _ statuses: [String: Int]) {
    for (route, status) in statuses {
      activities[service, default: Activity()].addRequest(
        status: status, hash: UInt64(truncatingIfNeeded: route.hashValue), segments: 1,
        at: Occurrence(record: 0, line: 0, time: nil), route: { route },
        sample: { Evidence(source: "") })
    }
  }

  mutating func found(_ id: String, _ service: String, _ values: [String: [String]] = [:]) {
    findings.append(
      Finding(
        id: id, kind: .log, severity: .error, title: id, subject: .service(service), values: values)
    )
  }

  /// Gives a service a state, and a container of each status.
  mutating func run(
    _ name: String, _ state: ServiceStatus.State, containers all: [String] = ["running"]
  ) {
    health[name] = ServiceHealth(
      ownStatus: ServiceStatus(name: name, state: state, reason: ""), symptoms: [],
      isDown: !all.contains("running"), isLooping: false, isDead: false, blamesPeer: false,
      start: nil, missedOnlyStartingServers: nil, pastTrouble: nil)
    for status in all {
      var container = ContainerInspection(service: name)
      container.state.status = status
      container.state.started = Timestamp(nanoseconds: 1)
      container.state.exitCode = status == "exited" && state != .completed ? 1 : 0
      containers.append(container)
    }
  }

  func files(after remedy: Remedy) -> [String: String] {
    files.merging(remedy.files.map { ($0.path, String(decoding: $0.after, as: UTF8.self)) }) { $1 }
  }

  private var read: ComposeProject.FileReader { { [files] in files[$0].map { Array($0.utf8) } } }

  var model: Stack {
    var engine = EngineRecords()
    for (service, port) in listening {
      var (container, check) = (ContainerInspection(), ContainerCheck(container: service))
      (container.name, container.service, check.uptimeSeconds) = (service, service, 600)
      let row = "0: 00000000:\(String(port, radix: 16)) 00000000:0000 0A"
      check.listeners = ListeningSocket.list(procNetTCP: "sl local_address rem_address st\n" + row)
      let written = ComposeProject(readFile: read)[service: service]?.environment ?? []
      container.environment = written.map { "\($0.name)=\($0.value)" }
      engine.inspections.values.append(container)
      engine.checks.values.append(check)
    }
    return Stack(
      ComposeProject(readFile: read), files: InputFiles(paths: Array(files.keys), readFile: read),
      engine: engine, logged: findings, site: site)
  }

  func remedy(_ failureClass: FailureClass, of service: String) -> Remedy {
    remedy("test/cause", failureClass, of: service)
  }

  func remedy(_ id: String, _ failureClass: FailureClass, of service: String)
    -> Remedy
  {
    let project = ComposeProject(readFile: read)
    var stack = Deployment(
      services: project.services.map { written in
        var known = DeployedService(written.name)
        known.isComposed = true
        known.product = written.image?.value
        return known
      })
    stack.composeFile = "compose.yaml"
    stack.project = "shop"
    stack.assessDataLoss(in: project, containers: containers, FindingSet(findings))
    var cause = FoundCause(
      id: id, confidence: .likely, title: "", explanation: "",
      subjects: [.service(service)], supporting: findings.map(\.id), failureClass: failureClass)
    let model = model
    cause.mismatch = model.mismatches.firstIndex {
      $0.kind.failureClasses.contains(failureClass)
    }
    cause.group = Cause.Group(ofPath: id)
    var written = Remedy(cause: id, title: "", steps: [Remedy.Step("By hand")], changes: changes)
    if !changes.isEmpty { written.steps[0].kind = .edit }
    if let action, let known = stack[service] {
      written.steps = [Remedy.Step("Do it", operations: [stack.operation(action, on: known)])]
    }
    var evidence = RemedyEvidence(
      stack: stack, findings: FindingSet(findings), containers: containers
    ) { [logs] in logs[$0] ?? [] }
    evidence.activities = activities
    evidence.model = model
    evidence.health = health
    evidence.mountedFiles = mountedFiles
    let plan = Cause.RemedyPlan(title: "", limit: limit)
    let text = ProjectText(project, paths: Array(files.keys), readFile: read)
    let planner = RemedyPlanner(text, evidence: evidence)
    var remedy = planner.completed(written, for: cause, plan: plan).remedy
    cause.service = service
    Workaround.of(remedy, for: cause, plan: plan, evidence)?.mark(&remedy)
    return planner.judged(remedy)
  }
}

extension Remedy {
  /// Each edit as `file:line old>new`.
  var changed: [String] { edits.map { "\($0.file):\($0.line) \($0.old)>\($0.new)" } }

  var commands: [String] { steps.compactMap(\.command) }

  /// The first edited file afterwards.
  var after: String { String(decoding: files.first?.after ?? [], as: UTF8.self) }
}

extension ContainerInspection {
  init(service: String) {
    self.init()
    self.service = service
  }

  mutating func mount(volume name: String, at path: String) {
    mounts.append(
      ContainerMount(type: "volume", name: name, source: "", destination: path, isWritable: true))
  }
}
