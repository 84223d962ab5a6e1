import Basics
import ComposeFile
import Docker
import Findings
import Intake
import Live
import Platform
import StackModel
import Weaviate
import WeaviateAdmin
import WeaviateTriage
import YAML

/// What the volumes of Weaviate nodes say without a request to a node.
extension LiveEvidence {
  /// When the volume with a node's data was made; one with options may stand for an older folder.
  func volumeCreation(of node: ContainerInspection) -> Timestamp? {
    guard let path = node.weaviateDataPath else { return nil }
    let mounts: [ContainerMount] = node.mounts.filter { path.isWithin($0.destination) }
    guard let name = mounts.max(by: { $0.destination.count < $1.destination.count })?.name else {
      return nil
    }
    let format = "{{if not .Options}}{{json .CreatedAt}}{{end}}"
    let line: Substring? = lines(["volume", "inspect", "--format", format, "--", name])?.first
    return line.flatMap { Timestamp(rfc3339: String($0.trimming { $0 == "\"" })) }
  }

  /// The volumes of the nodes' project that no container uses.
  func unusedVolumes(beside nodes: [ContainerInspection]) -> [SavedResponse] {
    guard let node = nodes.first, let project = node.project else { return [] }
    let filters: [String] = ["dangling=true", "label=com.docker.compose.project=\(project)"]
    guard let names = lines(["volume", "ls", "--quiet"] + filters.flatMap { ["--filter", $0] })
    else { return [] }
    return [UnusedVolumes.record(names.map(String.init), service: node.service)]
  }

  /// For each node, the folders on its mounts that have a node's files, apart from its data path.
  func otherData(in containers: [ContainerInspection], timeout: Double) -> [SavedResponse] {
    let nodes: [ContainerInspection] = containers.filter(\.isWeaviate)
    let places: [(node: ContainerInspection, folder: String)] = nodes.flatMap { node in
      DataElsewhere.candidates(in: node).map { (node, $0) }
    }
    guard !places.isEmpty else { return [] }
    let exist: [Bool] = program.exist(
      places.map { ($0.node.id, "\($0.folder)/\(DataElsewhere.sign)") }, seconds: timeout)
    let found = zip(places, exist).filter(\.1).map(\.0)
    return nodes.compactMap { node in
      DataElsewhere.record(
        of: found.filter { $0.node.id == node.id }.map(\.folder), on: node.service)
    }
  }

  /// For a project without containers, the nodes whose data may belong to an open repair.
  func unreadVolumes(timeout: Double) -> [SavedResponse] {
    guard let name = planned?.project, let project = evidence(of: Reading()).project else {
      return []
    }
    let members: [String] = project.weaviateClusters.filter { $0.count > 1 }.joined().map(\.service)
    guard !members.isEmpty else { return [] }
    let ids: [String] = (try? program.containers(ContainerChoice(project: name)).map(\.id)) ?? []
    let namesakes: [ContainerInspection] = ids.isEmpty ? [] : program.inspections(of: ids)
    guard !namesakes.contains(where: \.isWeaviate) else {
      return marks(in: namesakes.filter(\.isWeaviate), timeout: timeout).compactMap { mark in
        OldDataFindings.record(ofMark: mark, project: name)
      }
    }
    let existing: [Substring] = lines(["volume", "ls", "--format", "{{.Name}}"]) ?? []
    let volumes: [String] = project.volumes.filter { volume in
      let usual: String = volume.isExternal ? volume.name : "\(name)_\(volume.name)"
      return existing.contains(Substring(volume.node["name"]?.text ?? usual))
    }.map(\.name)
    return project.services.filter { members.contains($0.name) && mayHaveOldData($0, on: volumes) }
      .map { OldDataFindings.record(ofUnread: $0.name) }
  }

  private func mayHaveOldData(_ service: ComposeService, on volumes: [String]) -> Bool {
    guard let path = WeaviateNode(service)?.dataPath else { return false }
    return service.volumes.contains { mount in
      guard path.isWithin(mount.target), let source = mount.source else { return false }
      guard mount.kind == .bind else { return volumes.contains(source) }
      let folder: String = source.hasPrefix("/") ? source : "\(planned?.folder ?? ".")/\(source)"
      let oldData = "\(folder)/\(path.dropFirst(mount.target.count))/\(RepairMark.oldData)"
      return FileSystem.kind(of: oldData) == .folder || LocalProjectFiles.isDenied(oldData)
    }
  }
}
