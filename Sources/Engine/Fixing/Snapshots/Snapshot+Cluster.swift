import Basics
import Collecting
import Diagnosis
package import Docker
import JSON
import Platform
import StackModel

extension Snapshot {
  /// The snapshot of all nodes of a Weaviate cluster, with the files from which Compose made them.
  ///
  /// A restore gives the nodes their addresses in this order. `isTemporary` tells the files that a
  /// repair has added.
  package init(ofCluster nodes: [ContainerInspection], isTemporary: (String) -> Bool)
    throws(FixFailure)
  {
    guard var invocation = nodes.first?.invocation, let project = invocation.project else {
      throw FixFailure(reason: "the containers name no compose project")
    }
    invocation.files.removeAll(where: isTemporary)
    guard invocation.options(isAbsolute: true) != nil else {
      throw FixFailure(reason: "the path of a compose file has unusual characters")
    }
    let files = (invocation.files + (invocation.environmentFiles ?? [".env"]))
      .map(invocation.absolute)
    let surroundings = DataParts.Surroundings(projectPaths: files.map(FolderProject.resolved))
    var parts: [Part] = []
    for node in nodes {
      let data = DataParts(
        of: node, dataPaths: [node.weaviateDataPath].compactMap(\.self), surroundings)
      if let obstacle = data.obstacles.first ?? data.gaps.first.map({ "\($0.path): \($0.reason)" })
      {
        throw FixFailure(reason: "on \(node.service), \(obstacle)")
      }
      parts += data.parts
    }
    guard !parts.isEmpty, parts.allSatisfy(\.isMountable) else {
      throw FixFailure(reason: "the data is on no volume, or its path has unusual characters")
    }
    let members = nodes.map { node in Member(container: node.name, service: node.service) }
    self.init(
      project: project, title: "the cluster", members: members, parts: parts.outermost)
    (self.invocation, self.files) = (invocation, files)
  }

  /// Tells the script in which order the clusters start, and what each service has to list then.
  package mutating func note(groups: [[String]], leaders: Int, collections: [String: [String]]) {
    func containers(_ services: [String]) -> [String] {
      services.compactMap { service in members.first { $0.service == service }?.container }
    }
    // Nodes that do not answer may be any number of clusters.
    guard leaders > 0 else { return }
    let lists: [[String]] = groups.joined().compactMap { service in
      collections[service].map { names in containers([service]) + names.sorted() }
    }
    notes = [
      "start-order": groups.map(containers), "leaders": [["\(leaders)"]], "collections": lists,
    ]
    .mapValues { (lines: [[String]]) in lines.map { $0.joined(separator: " ") + "\n" }.joined() }
  }

  /// Takes the output of `docker compose config`, with the variables that the containers have.
  ///
  /// With a RAFT setting that only the file has yet, restored nodes would merge their schemas.
  package mutating func keep(settings text: String, withVariablesOf nodes: [ContainerInspection]) {
    var config: [String: JSONValue] = JSONValue(text.utf8)?.members ?? [:]
    var services: [String: JSONValue] = config["services"]?.members ?? [:]
    for node in nodes {
      let variables = node.environment.map { JSONValue.string($0.replacing("$", with: "$$")) }
      let own: [String: JSONValue] = services[node.service]?.members ?? [:]
      services[node.service] = .object(own.merging(["environment": .array(variables)]) { $1 })
    }
    config["services"] = .object(services)
    settings = JSONValue.object(config).line
  }
}
