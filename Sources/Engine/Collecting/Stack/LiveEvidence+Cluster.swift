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
    guard !containers.isEmpty else { return journals(inspections) }
    let (ends, store) = (uncleanEnds(), ClusterDamageStore(environment))
    let known: [KnownDamage] = containers.map { container in
      store.update(container.service, in: container.project) { ends?.update(&$0, of: container) }
    }
    let tested: [String] = zip(containers, known).compactMap { container, damage in
      ends != nil && damage.needsTest(in: container.runStart) ? container.service : nil
    }
    let testSeconds: Double = known.contains(where: \.isOpen) ? timeout : Self.routineTestSeconds
    let project = evidence(of: Reading(inspections: inspections)).project
    let queries = ClusterQueries(project: project, inspections: inspections) {
      [environment, program, bearer, usesContainerKeys] nodes in
      let transport = ContainerTransport(
        WebTransport(environment: environment), engine: program.name, environment: environment)
      var query = NodeQuery(nodes, transport: transport, bearer: bearer)
      (query.timeout, query.progress, query.indexTestServices) = (timeout, progress, Set(tested))
      query.indexTestSeconds = testSeconds
      if usesContainerKeys {
        query.ownKeys = { ClusterContainerKeys.keys(for: $0, inspections, environment) }
      }
      return query
    }
    let responses: [SavedResponse] = queries.responses(of: endpoints)
    let cluster = ClusterView(expected: [], responses: tested.isEmpty ? [] : responses)
    // A replica that still fills can get a gap later in this run.
    let isFilling: Bool = Placement(cluster).collections.contains(where: \.countsDiffer)
    let damages: [SavedResponse] = containers.compactMap { container in
      let damage = store.update(container.service, in: container.project) { damage in
        ends?.update(&damage, of: container)
        guard let readings = cluster.view(ofService: container.service)?.indexes else { return }
        damage.note(readings, in: isFilling ? nil : container.runStart)
      }
      guard damage != KnownDamage() || tested.contains(container.service) else { return nil }
      return SavedResponse(.damage, text: damage.text, service: container.service, source: "memory")
    }
    return responses + damages + journals(inspections)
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
    let names: [String] = (try? FileSystem.names(in: folder)) ?? []
    return names.filter { $0.hasSuffix(RepairJournal.fileSuffix) }.contains { name in
      guard let bytes = try? DescriptorSource(path: "\(folder)/\(name)").bytes(limit: maxBytes)
      else { return true }
      let journal = RepairJournal(String(decoding: bytes, as: UTF8.self))
      return journal?.isOpen == true || journal?.rebuilding.isEmpty == false
    }
  }
}
