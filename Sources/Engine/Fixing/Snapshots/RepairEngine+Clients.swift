import Diagnosis
import Docker
import Findings

/// The clients that a snapshot has ended, because they exit when they lose their server.
extension RepairEngine {
  /// Starts them again; one that may be a job could repeat its work, so that needs a person's answer.
  func restartEndedClients(of store: String) throws(FixFailure) {
    let now = try site.diagnose(isTrial: true)
    for client in diagnosis.containers where client.state.status == "running" {
      let state = now.containers.first { container in container.id == client.id }?.state
      guard state?.status == "exited", state?.exitCode != 0,
        !diagnosis.troubled.contains(client.service)
      else { continue }
      let call = ["start", client.name]
      let isServer = !client.isOneOff && diagnosis.listens(client.service) == true
      let event = "\(client.name) exited while \(store) was stopped for its snapshot."
      guard isServer || user.answer("\(event) Start it again?", byDefault: false) == true else {
        result.nextSteps.append(
          ("\(event) If it is no job that must not run twice, start it again:", [site.line(call)]))
        continue
      }
      if let failure = run([call], shownAs: [call]) {
        throw FixFailure(reason: "\(event) \(failure)", kind: .notApplied)
      }
    }
  }
}
