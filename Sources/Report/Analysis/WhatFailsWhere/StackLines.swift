import Failures
import Findings
import Health
import StackModel

/// Reads a kind of line by the rules of its service, and finds the services that it names.
struct StackLines: LineInterpreter {
  let logs: [String: LogAnalysis]
  let addresses: ServiceDirectory

  func meaning(of kind: Activity.Kind, in service: String) -> LineMeaning? {
    guard var meaning = logs[service]?.meaning(of: kind) else { return nil }
    let isAboutPeer = meaning.failureClass?.isAboutPeer == true
    var peers = addresses.services(in: meaning.text, acceptsBareNames: isAboutPeer)
    // A client library has the name of its server: `redis.exceptions.ResponseError: OOM`.
    let module = meaning.text.prefix { $0.isLetter }
    if peers.isEmpty, meaning.failureClass != nil,
      meaning.text.dropFirst(module.count).first == ".",
      logs[String(module)] != nil
    {
      peers = [String(module)]
    }
    meaning.peers = peers.filter { $0 != service }
    return meaning
  }

  func isProbe(_ route: Activity.Route) -> Bool { route.isProbe }

  func isReady(_ kind: Activity.Kind, in service: String) -> Bool {
    logs[service]?.isReady(kind) ?? false
  }
}
