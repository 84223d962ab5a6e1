import Basics
import Collecting
import Diagnosis
package import Docker
import Platform
import StackModel

extension Snapshot {
  /// The snapshot of all nodes of a Weaviate cluster, with the files from which Compose made them.
  ///
  /// A restore starts the nodes in this order. `isTemporary` tells the files that a repair has added.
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
}
