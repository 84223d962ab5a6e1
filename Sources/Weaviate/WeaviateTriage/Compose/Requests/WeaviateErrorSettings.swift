import Basics
import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// Links errors that Weaviate returned or logged to the settings that cause them.
///
/// Each finding is about the service whose setting has to change, and carries the change where one
/// is known. Most of these settings are right until a request needs more, so they are checked only
/// when their error was logged, by a node or by a client.
struct WeaviateErrorSettings {
  let stack: Stack
  private let clusters: [WeaviateCluster]
  private let logged: FindingSet

  init(
    _ project: ComposeProject, logged: FindingSet, readFile: @escaping ComposeProject.FileReader
  ) {
    self.init(Stack(project, files: InputFiles(readFile: readFile)), logged: logged)
  }

  init(_ stack: Stack, logged: FindingSet) {
    self.stack = stack
    clusters = WeaviateCluster.all(in: stack.services)
    self.logged = logged
  }

  /// The findings, with ids below `compose/weaviate/for-error/`.
  var findings: [Finding] {
    guard !clusters.isEmpty else { return [] }
    return accessFindings + moduleFindings + tableFindings + limitFindings + placeFindings
  }

  // MARK: Errors

  /// The findings of some rules, by their ids below `weaviate/`.
  func errors(_ names: String...) -> [Finding] { names.flatMap { logged.all("weaviate/\($0)") } }

  func errors(id: String) -> [Finding] { logged.all(id) }

  /// The nodes that errors came from: the cluster of each node that logged one, or that a client
  /// which logged one connects to.
  func nodes(_ errors: [Finding]) -> [WeaviateNode] {
    guard !errors.isEmpty else { return [] }
    guard clusters.count > 1 else { return clusters.flatMap(\.nodes) }
    let reporters = Set(errors.compactMap(\.subject?.name))
    return clusters.filter { cluster in
      cluster.nodes.contains { node in
        ([node.service] + stack.clients(of: node.service)).contains { reporters.contains($0.name) }
      }
    }.flatMap(\.nodes)
  }

  /// The services that logged the errors and are no nodes; if only nodes did, their clients.
  func clients(_ errors: [Finding]) -> [ComposeService] {
    let reporters = Set(errors.compactMap(\.subject?.name))
    let own = stack.services.filter { reporters.contains($0.name) && WeaviateNode($0) == nil }
    guard own.isEmpty else { return own }
    return nodes(errors).flatMap { stack.clients(of: $0.service) }.filter {
      WeaviateNode($0) == nil
    }
  }

  // MARK: Findings

  func rule(_ name: String, _ title: String) -> CheckRule {
    CheckRule("compose/weaviate/for-error/\(name)", title)
  }

  /// A finding about settings of a service; `objects` are the names that a reader has to look at.
  func finding(
    _ name: String, _ service: ComposeService, _ title: String, objects: [String],
    fixes: [SettingChange?] = []
  ) -> Finding {
    rule(name, title).finding(
      .info, service, title, at: objects.map { service.evidence(ofVariable: $0) },
      values: ["object": objects], fixes: fixes)
  }

  /// A finding about a variable that a node lacks; if it is only misspelled, the fix renames it.
  func missing(
    _ name: String, _ variable: String, on node: WeaviateNode, fixes: [SettingChange?] = []
  ) -> Finding {
    guard let wrong = node.misspellings.first(where: { $0.intended == variable })?.variable else {
      return finding(
        name, node.service, "\(variable) is not set on \(node.service.name)", objects: [variable],
        fixes: fixes)
    }
    let renaming = node.rename(wrong, to: variable)
    return finding(
      name, node.service, "\(node.service.name) has \(wrong.name), but Weaviate reads \(variable)",
      objects: [variable, wrong.name], fixes: renaming.isEmpty ? fixes : renaming)
  }
}

extension [Finding] {
  /// The names captured under a key, without the quotes and brackets that clients add:
  /// `MISTRAL_APIKEY"}]}`.
  func names(_ key: String) -> [String] {
    func isInName(_ character: Character) -> Bool { character.isAlphanumeric(or: "_-") }
    let names = flatMap { $0.values[key] ?? [] }.map {
      String($0.drop { !isInName($0) }.prefix(while: isInName).prefix(128))
    }
    return Set(names).filter { !$0.isEmpty }.sorted()
  }

  /// The numbers captured under a key, small enough to calculate with.
  func numbers(_ key: String) -> [Int] {
    flatMap { $0.values[key] ?? [] }.compactMap { Int($0) }.filter { (0..<1 << 40).contains($0) }
  }
}
