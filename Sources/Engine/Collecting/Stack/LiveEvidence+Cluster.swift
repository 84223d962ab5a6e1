import Basics
import ComposeFile
import Docker
import Intake
import Live
import StackModel
import Weaviate
import WeaviateTriage

extension LiveEvidence {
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
    let tested: [String] = containers.filter { container in
      let known = store.update(container.service, in: container.project) { _ in }
      return ends.map { $0.concern(container) || known.wasKilled || !known.gaps.isEmpty } ?? false
    }.map(\.service)
    let project = evidence(of: Reading(inspections: inspections)).project
    let queries = ClusterQueries(project: project, inspections: inspections) {
      [environment, program, bearer, usesContainerKeys] nodes in
      let transport = ContainerTransport(
        WebTransport(environment: environment), engine: program.name, environment: environment)
      var query = NodeQuery(nodes, transport: transport, bearer: bearer)
      (query.timeout, query.progress, query.indexTestServices) = (timeout, progress, Set(tested))
      if usesContainerKeys {
        query.ownKeys = { ClusterContainerKeys.keys(for: $0, inspections, environment) }
      }
      return query
    }
    let responses: [SavedResponse] = queries.responses(of: endpoints)
    let tests = ClusterView(expected: [], responses: responses.filter { $0.request == .indexTest })
    let damages: [SavedResponse] = containers.compactMap { container in
      let damage = store.update(container.service, in: container.project) {
        ends?.update(&$0, of: container, tests.view(ofService: container.service)?.indexes)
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
      RepairEvidence.response(project: project, service: service) {
        files.read($0, maxBytes: 64 << 20)
      }
    }
  }
}
