import StackModel
import Diagnosis
import Findings
import Weaviate

/// When the nodes last started, and with which addresses.
struct NodeStarts {
  /// The services, the one with the lowest address first.
  private var order: [String] = []
  /// The last start of any node, if all are one cluster now.
  private var rejoined: Timestamp?

  /// The seconds in which peers refuse a node that has just started.
  private static let settlingTime = 60.0

  init() {}

  init(_ found: FindingSet) {
    let starts = found.all("weaviate/raft/transport")
    order = starts.map { ($0.service, AddressCheck.octets(in: $0.samples.last?.text ?? "")) }
      .sorted { $0.1.lexicographicallyPrecedes($1.1) }.compactMap(\.0)
    if starts.count > 1, found.contains("weaviate/api/whole") {
      rejoined = starts.compactMap(\.last).max()
    }
  }

  /// A remedy that starts several nodes, with a first step that keeps their addresses in order.
  ///
  /// It serves where `cluster up` cannot, as without compose: `docker start` keeps the given order.
  func ordered(_ remedy: Remedy) -> Remedy {
    var starts = order.compactMap { name in remedy.operations.first { $0.service.service == name } }
    let containers: [String] = starts.compactMap(\.service.container).filter(ShellWord.isSafe)
    guard starts.count > 1, containers.count == starts.count,
      remedy.steps.first?.kind == .automatic,
      remedy.operations.allSatisfy({ $0.action == .start })
    else { return remedy }
    for index in starts.indices {
      var plain = DeployedService(starts[index].service.service)
      plain.container = containers[index]
      (starts[index].service, starts[index].invocation) = (plain, nil)
    }
    var step = Remedy.Step(
      "Start the nodes in the order of their old IP addresses",
      why: "nodes that start together can get each other's address",
      command: ShellWord.line(["docker", "start"] + containers))
    (step.kind, step.operations) = (.automatic, starts)
    var remedy = remedy
    remedy.steps.insert(step, at: 0)
    return remedy
  }

  /// Past errors of a node, with their explanation if they ended when the cluster came together.
  func explained(_ episode: Incident) -> Incident {
    guard episode.cause.id == "failure/unexplained", episode.outage == nil,
      order.contains(episode.root),
      let rejoined, let last = episode.until, abs(last.seconds(since: rejoined)) < Self.settlingTime
    else { return episode }
    var episode = episode
    episode.cause.id = "weaviate/node-down"
    episode.cause.text += ", until all nodes were back"
    return episode
  }
}
