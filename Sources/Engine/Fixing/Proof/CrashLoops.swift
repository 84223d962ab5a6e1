import Diagnosis
import Docker
import Findings

/// Finds the services that keep crashing after a repair, so that nobody waits for a start beside them.
struct CrashLoops {
  /// By service, its restarts at the last time at which a starting server may have caused them.
  private var excusedRestarts: [String: Int] = [:]

  /// A program may crash once or twice on what its earlier run has left.
  private static let minRestarts: Int = 3

  /// Takes the next look; `opening` are the services that run and do not accept connections yet.
  mutating func observe(_ services: Set<String>, in now: FixDiagnosis, opening: Set<String>)
    -> Set<String>
  {
    var looping: Set<String> = []
    for name in services {
      guard let restarts = now.container(of: name)?.restartCount else { continue }
      let isExcused = opening.contains { server in now.mayWait(name, for: server) }
      let excused = isExcused ? restarts : min(excusedRestarts[name] ?? restarts, restarts)
      excusedRestarts[name] = excused
      if restarts - excused >= Self.minRestarts, now.troubled.contains(name) {
        looping.insert(name)
      }
    }
    return looping
  }
}

extension FixDiagnosis {
  /// Whether a service may fail only because another one is not ready yet.
  func mayWait(_ client: String, for server: String) -> Bool {
    guard client != server, !depends(server, on: client) else { return false }
    let hasOwnFault = assessment.causes.contains { cause in
      guard cause.service == client, cause.confidence >= .likely, let kind = cause.failureClass
      else { return false }
      return !kind.isAboutPeer && kind != .programBug
    }
    return depends(client, on: server) || !hasOwnFault
  }

  private func depends(_ client: String, on server: String) -> Bool {
    let conditions = container(of: client)?.labels["com.docker.compose.depends_on"] ?? ""
    return conditions.split(separator: ",").contains { entry in entry.hasPrefix(server + ":") }
  }
}
