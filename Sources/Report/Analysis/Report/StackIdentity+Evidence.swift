import Docker
import Findings
import Intake
import ReportModel

extension StackIdentity {
  init(_ evidence: StackEvidence, logs: [ServiceLog]) {
    self.init()
    let containers = evidence.engine.inspections.values
    project = HomeProject.name(containers, evidence.project)
    (host, engineVersion) = (evidence.engineInfo?.hostName, evidence.engineInfo?.version)
    time = evidence.now ?? logs.compactMap(\.last).max()
    for (service, image) in TriageRun.names([], evidence.project).images { images[service] = image }
    for container in containers { images[container.service] = container.image }
    for log in logs {
      guard let version = log.versions.last, images[log.service]?.contains(version) != true
      else { continue }
      images[log.service] = (images[log.service].map { $0 + ", " } ?? "") + "version \(version)"
    }
  }
}
