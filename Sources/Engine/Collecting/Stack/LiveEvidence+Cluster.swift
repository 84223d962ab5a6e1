import Basics
import ComposeFile
import Docker
import Intake
import Live
import LogStream
import Platform
import StackModel
import Weaviate
import WeaviateAdmin
import WeaviateTriage

extension LiveEvidence {
  /// The time for the test of all vector indexes where nothing points to damage.
  private static let routineTestSeconds: Double = 4

  /// The responses of the running nodes, each with a timeout, and the records of repairs and damage.
  func responses(
    of inspections: [ContainerInspection], timeout: Double,
    uncleanEnds: () -> UncleanEnds? = { nil },
    progress: @escaping @Sendable (String) -> Void = { _ in }
  ) -> [SavedResponse] {
    let endpoints = nodes(inspections).compactMap(\.endpoint)
    let containers = inspections.filter { container in
      container.isWeaviate || endpoints.contains { $0.service == container.service }
    }
    guard !containers.isEmpty else {
      return journals(inspections) + (inspections.isEmpty ? unreadVolumes(timeout: timeout) : [])
    }
    let store = ClusterDamageStore(environment)
    var ends: UncleanEnds? = uncleanEnds()
    ends?.volumeCreation = volumeCreation
    let known: [KnownDamage] = containers.map { container in
      store.update(container.service, in: container.project) { ends?.update(&$0, of: container) }
    }
    let tested: [String] = zip(containers, known).compactMap { container, damage in
      ends != nil && damage.needsTest(in: container.runStart) ? container.service : nil
    }
    let testSeconds: Double = known.contains(where: \.isOpen) ? timeout : Self.routineTestSeconds
    let project = evidence(of: Reading(inspections: inspections)).project
    let histories = zip(containers, known).map { container, damage in
      (container.service, damage.history(resuming: container.runStart))
    }
    let starts: [String: [String: String]] = Dictionary(
      zip(containers.map(\.service), known.map(\.comparisonStarts))
    ) { first, _ in first }
    let isReport: Bool = ends != nil
    let limits: [Int] = containers.map {
      NodeReader.maxResults(setting: $0.variable("QUERY_MAXIMUM_RESULTS"))
    }
    let transport: any NodeTransport = transport(to: endpoints, containers)
    let queries = ClusterQueries(project: project, inspections: inspections) {
      [environment, bearer, usesContainerKeys] nodes in
      var query = NodeQuery(nodes, transport: transport, bearer: bearer)
      (query.timeout, query.progress, query.indexTestServices) = (timeout, progress, Set(tested))
      query.indexTestSeconds = testSeconds
      query.indexHistories = Dictionary(histories) { first, _ in first }
      query.comparesEqualCounts = isReport
      query.comparisonStarts = nodes.first.flatMap { starts[$0.service] } ?? [:]
      query.maxResults = limits.min() ?? query.maxResults
      if usesContainerKeys {
        query.ownKeys = { ClusterContainerKeys.keys(for: $0, inspections, environment) }
      }
      return query
    }
    let responses: [SavedResponse] = queries.responses(of: endpoints)
    let cluster = ClusterView(expected: [], responses: responses)
    // A replica that still fills can get a gap later in this run.
    let isFilling: Bool = Placement(cluster).collections.contains(where: \.objectsDiffer)
    let damages: [SavedResponse] = containers.compactMap { container in
      let damage = store.update(container.service, in: container.project) { damage in
        ends?.update(&damage, of: container)
        damage.noteComparisons(in: cluster, of: container.service)
        guard let readings = cluster.view(ofService: container.service)?.indexes else { return }
        damage.note(readings, in: isFilling ? nil : container.runStart)
      }
      guard damage != KnownDamage() || tested.contains(container.service) else { return nil }
      return SavedResponse(.damage, text: damage.text, service: container.service, source: "memory")
    }
    return responses + damages + journals(inspections) + marks(in: containers, timeout: timeout)
      + otherData(in: containers, timeout: timeout)
      + (cluster.absentVoters.isEmpty ? [] : unusedVolumes(beside: containers))
  }

  private func transport(to endpoints: [NodeEndpoint], _ containers: [ContainerInspection])
    -> any NodeTransport
  {
    var ids: [String: String] = [:]
    for node in endpoints {
      ids[node.base] = containers.first { $0.service == node.service && !$0.isOneOff }?.id
    }
    let direct = ContainerTransport(
      WebTransport(environment: environment), engine: program.name, environment: environment)
    return OwnLogins(environment).noting(direct, containers: ids)
  }

  /// For each node with data that is set aside, what its volume says of that; it need not run.
  func marks(in containers: [ContainerInspection], timeout: Double) -> [SavedResponse] {
    func path(_ name: String, in node: ContainerInspection) -> String {
      "\(node.weaviateDataPath ?? "/data")/\(name)"
    }
    let nodes: [ContainerInspection] = containers.filter { !$0.isOneOff }
    let haveOldData: [Bool] = program.exist(
      nodes.map { ($0.id, path(RepairMark.oldData, in: $0)) }, seconds: timeout)
    return zip(nodes, haveOldData).compactMap { node, hasOldData in
      guard hasOldData else { return nil }
      let mark: [UInt8]? = program.file(path(RepairMark.progress, in: node), in: node.id)
      return RepairEvidence.response(ofMark: mark ?? [], service: node.service)
    }
  }

  /// The progress of repairs, which the folder has also after `docker compose down`.
  private func journals(_ inspections: [ContainerInspection]) -> [SavedResponse] {
    guard let files = projectFiles(inspections) else { return [] }
    let name: String? = ProjectLabels(inspections, planned: planned).name
    let project: String = name ?? inspections.lazy.compactMap(\.project).first ?? ""
    let running: [String] = inspections.filter { !$0.isOneOff }.map(\.service)
    // A node without a container has only the files to name it.
    let written = evidence(of: Reading(inspections: inspections)).project?.services ?? []
    return (running + written.map(\.name)).distinct().compactMap { service in
      let name: String = RepairJournal.path(project: project, firstService: service)
      let bytes: [UInt8]? = files.read(name, maxBytes: RepairJournals.maxBytes)
      guard bytes != nil || LocalProjectFiles.isDenied(files.path(name)) else { return nil }
      return RepairEvidence.response(of: bytes ?? [], named: name, service: service)
    }
  }
}

/// The journals of cluster repairs in a project's folder.
package enum RepairJournals {
  static let maxBytes: Int = 64 << 20

  /// Whether one is open, or may be since it cannot be read; the containers may be gone.
  package static func isOpen(in folder: String) -> Bool {
    texts(in: folder).contains { text in
      guard let text else { return true }
      let journal = RepairJournal(text)
      return journal?.isOpen == true || journal?.rebuilding.isEmpty == false
    }
  }

  /// The script that takes an open repair of a project back; nil without its snapshot.
  package static func restoreScript(of project: String, in folder: String) -> String? {
    texts(in: folder, prefix: project + "-").compactMap { $0.flatMap(RepairJournal.init) }
      .filter(\.isOpen).compactMap(\.restoreScript).first { FileSystem.kind(of: $0) != nil }
  }

  /// Nil for each one that cannot be read.
  private static func texts(in folder: String, prefix: String = "") -> [String?] {
    let names: [String] = (try? FileSystem.names(in: folder)) ?? []
    return names.filter { $0.hasPrefix(prefix) && $0.hasSuffix(RepairJournal.fileSuffix) }.map {
      name in
      let bytes = try? DescriptorSource(path: "\(folder)/\(name)").bytes(limit: maxBytes)
      return bytes.map { String(decoding: $0, as: UTF8.self) }
    }
  }
}
