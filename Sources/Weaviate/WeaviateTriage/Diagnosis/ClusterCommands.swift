import StackModel
import Diagnosis
import Weaviate
import WeaviateAdmin

/// Expands `{cluster:VERB}` in a step to the repair command with the options of this stack.
///
/// A command that cannot work or is not needed stands for a name without a value, so that its step
/// takes its `otherwise`.
struct ClusterCommands {
  let stack: Deployment
  let values: StepValues
  let nodes: [ClusterNode]
  /// False if the schemas show that no collection has a factor above 1.
  let mayHaveReplicas: Bool
  /// The parts of collections that are known to be lost, which `verify` has to name.
  var lost: [String] = []

  private static let withoutCompose: Set<ClusterVerb> = [
    .wait, .verify, .rejoin, .fill, .writable, .save, .copyRaft, .repairShards, .repairDisk,
  ]

  /// The options of compose that the commands take too.
  private static let composeFlags: Set<String> = [
    "-p", "-f", "--env-file", "--project-directory", "--profile", "--compatibility",
  ]

  /// A command line, or the name without a value that stands for it.
  private enum Command {
    case call(ClusterCall)
    case lacking(String)
  }

  /// Gives each name its command, or else what it stands for.
  func add(to steps: inout StepValues) {
    let composeOptions = composeOptions
    for verb in ClusterVerb.allCases {
      // `{cluster:up}` is a whole command, since compose can stand in for it.
      switch command(verb, composeOptions) {
      case .call(let call):
        steps.clusterCalls[verb.name] = verb == .up ? call.adding(["--yes"]) : call
      case .lacking(let name): steps.shell[verb.name] = verb == .up ? "{up-all}" : "{\(name)}"
      }
    }
    if let options = composeOptions, isComposed {
      steps.clusterCalls[ClusterVerb.guardedUpName] = ClusterCall(.up, options + ["--yes"])
    } else {
      steps.shell[ClusterVerb.guardedUpName] = "{up-all}"
    }
  }

  private var services: [DeployedService] { nodes.compactMap { stack[$0.service] } }
  private var isComposed: Bool { !services.isEmpty && services.allSatisfy(\.isComposed) }

  /// The command line of a verb; without options if it cannot work on this stack.
  func line(_ verb: ClusterVerb) -> String {
    if case .call(let call) = command(verb, composeOptions), let line = call.line { return line }
    return "logtriage cluster \(verb.rawValue)"
  }

  private func command(_ verb: ClusterVerb, _ composeOptions: [String]?) -> Command {
    let containers = services.compactMap(\.container)
    let hasContainers = !nodes.isEmpty && containers.count == nodes.count
    guard isComposed || hasContainers && Self.withoutCompose.contains(verb),
      let options = isComposed ? composeOptions : option("--containers", containers)
    else { return .lacking("weaviate.no.compose-file") }
    // Voters that lost their services are back when these commands run.
    let grows = values.names["weaviate.lost-voters"] != nil
    if verb == .readdress || verb == .up, !grows, values.names["weaviate.together"] == nil {
      return .lacking("weaviate.together")
    }
    if verb == .fill, nodes.count < 2 && !grows || !mayHaveReplicas {
      return .lacking("weaviate.no.replicas")
    }
    let losses: [String] =
      verb == .verify ? lost.prefix(5).flatMap { option("--lost", [$0]) ?? [] } : []
    return .call(ClusterCall(verb, options + losses))
  }

  /// The project, and the services where the command would not find these by images and settings.
  private var composeOptions: [String]? {
    let words = Array(stack.compose.dropFirst(2))
    guard words.allSatisfy({ Self.composeFlags.contains($0) || ShellWord.isSafe($0) }) else {
      return nil
    }
    let byImage = stack.services.filter { RepairNode.isWeaviate(image: $0.image ?? "") }
    let services = nodes.map(\.service)
    let links = byImage.map { node in
      var links = NodeLinks(hosts: [node.service])
      links.add { node.environment?[$0] }
      return links
    }
    guard byImage.map(\.service).sorted() != services || NodeLinks.groups(links).count > 1 else {
      return words
    }
    return option("--services", services).map { words + $0 }
  }

  private func option(_ name: String, _ values: [String]) -> [String]? {
    let list = values.joined(separator: ",")
    return ShellWord.isSafe(list) ? [name, list] : nil
  }
}
