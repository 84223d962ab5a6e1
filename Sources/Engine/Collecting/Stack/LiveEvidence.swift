import Basics
import ComposeFile
package import Docker
package import Intake
package import Live
import StackModel
package import Weaviate
import WeaviateTriage

/// Collects a stack's evidence, other than logs, from a running engine and running nodes.
package struct LiveEvidence {
  package let program: DockerProgram
  package let environment: [String: String]
  /// Compose files that the user named; else those that the containers' labels name.
  let composeFiles: [String]
  /// The API key for nodes, if any.
  package var bearer: String?
  /// Whether a node that refuses a request gets the key from its own container.
  package var usesContainerKeys = true
  /// Whether a node to which this machine has no route is asked from inside its container.
  var allowsExec: Bool = false
  /// The user's compose options, which stand in for the labels where there is no container.
  var planned: ComposeInvocation?

  package init(environment: [String: String], composeFiles: [String] = [], profiles: [String] = [])
  {
    planned = ComposeInvocation()
    planned?.profiles = profiles
    program = DockerProgram(environment: environment)
    self.environment = environment
    self.composeFiles = composeFiles
  }

  /// The responses of the engine and the nodes at one time.
  package struct Reading: Sendable {
    package var inspections: [ContainerInspection] = []
    package var responses: [SavedResponse] = []
    package var problems: [String] = []
  }

  /// Queries the engine for containers, and Weaviate nodes for their cluster.
  ///
  /// Blocks up to the request timeouts. Failures are recorded as problems, not thrown.
  package func read(_ containers: [String], queriesNodes: Bool) -> Reading {
    var reading = Reading()
    if !containers.isEmpty {
      do {
        reading.inspections = Self.separatingProjects(
          try ContainerInspection.list(json: try program.query(.inspect(containers))))
      } catch let failure as DockerProgram.Failure {
        reading.problems.append("docker inspect: \(failure.reason)")
      } catch {
        reading.problems.append("docker inspect: its output cannot be read: \(error)")
      }
    }
    if queriesNodes { reading.responses = responses(of: reading.inspections, timeout: 8) }
    return reading
  }

  /// Returns the containers with service names that are unique across projects.
  static func separatingProjects(_ list: [ContainerInspection]) -> [ContainerInspection] {
    EngineRecords(inspections: .init(list)).separatingProjects(home: nil).inspections.values
  }

  /// Combines a reading with the local compose files.
  package func evidence(of reading: Reading) -> StackEvidence {
    var evidence = StackEvidence()
    evidence.engine.inspections = .init(reading.inspections, source: "docker inspect")
    evidence.problems = reading.problems
    evidence.site = Site(reading.inspections)
    readCompose(reading.inspections, into: &evidence)
    evidence.site.hasFiles = evidence.writtenProject != nil || reading.inspections.isEmpty
    return evidence
  }

  // MARK: Compose

  /// The files that the user named, or else those that the containers were made from.
  func projectFiles(_ inspections: [ContainerInspection]) -> LocalProjectFiles? {
    let labels = ProjectLabels(inspections, planned: planned)
    var files = LocalProjectFiles(named: composeFiles, labels) ?? LocalProjectFiles(labels)
    files?.limit = ReadableFolders(environment)
    return files
  }

  private func readCompose(
    _ inspections: [ContainerInspection], into evidence: inout StackEvidence
  ) {
    let labels = ProjectLabels(inspections, planned: planned)
    guard let files = projectFiles(inspections) else {
      let paths = labels.invocation.map { $0.files.map($0.absolute) } ?? []
      evidence.site.deniedFiles = paths.filter(LocalProjectFiles.isDenied)
      return
    }
    var denied: [String] = []
    let project = labels.project(
      files: files.composeFiles, environment: environment, environmentFiles: files.environmentFiles,
      folder: files.folder.lastPathPart
    ) { name in
      if LocalProjectFiles.isDenied(files.path(name)) { denied.append(name) }
      return files.read(name)
    }
    // A project that lacks a part of its values would be accused of that.
    evidence.site.deniedFiles = denied.distinct()
    guard denied.isEmpty else { return }
    evidence.notices += project.warnings.prefix(20).map { "\($0)" }
    (evidence.writtenProject, evidence.readFile) = (project, files.read)
    evidence.project = project.services.isEmpty ? nil : project
  }

  // MARK: Nodes

  /// The running nodes that serve HTTP, each with its address from this machine or nil.
  ///
  /// They are the containers of a known image, and the services that the compose file has as
  /// Weaviate, whatever their image is called.
  func nodes(_ inspections: [ContainerInspection]) -> [(service: String, endpoint: NodeEndpoint?)] {
    var evidence = StackEvidence()
    readCompose(inspections, into: &evidence)
    let members = evidence.project?.weaviateClusters.flatMap { $0 } ?? []
    let containers = inspections.filter { container in
      container.state.isRunning && !container.servesOnlyTLS
        && (container.isWeaviate || members.contains { $0.service == container.service })
    }
    guard !containers.isEmpty else { return [] }
    let routes = NodeRoutes(program, environment)
    return containers.map { container in
      let member = members.first { $0.service == container.service }
      let node = container.variable("CLUSTER_HOSTNAME") ?? member?.name
      let inside = allowsExec ? NodeRoutes.base(inside: container) : nil
      let endpoint = (routes.base(of: container, declared: member?.restPort) ?? inside).map {
        NodeEndpoint(service: container.service, node: node, base: $0)
      }
      return (container.service, endpoint)
    }
  }
}
