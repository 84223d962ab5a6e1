package import Diagnosis
import Docker
package import StackModel

extension ProjectAdvice {
  /// The steps after which a container of `docker run` finds another by a host name.
  package func reach(_ meant: MeantContainer, from client: String, byHost host: String) -> Remedy {
    let server = meant.container.name
    var steps: [Remedy.Step] = []
    let network = meant.networks.first ?? "\(server)-net"
    if meant.networks.isEmpty, let name = ShellWord.quoted(network),
      let container = ShellWord.quoted(server)
    {
      steps.append(
        Remedy.Step(
          "Create a network, and connect \(server) to it",
          command: "docker network create \(name) && docker network connect \(name) \(container)"))
    }
    let changes =
      (meant.sharesNetwork ? [] : ["with --network \(network)"])
      + (meant.isNamed ? [] : ["with the host \(server) in place of \(host), if that is meant"])
    var recreation = Remedy.Step("Recreate \(client) " + changes.joined(separator: " and "))
    // The operation brings the warning about anonymous volumes.
    recreation.operations = [stack.operation(.recreate(.named), on: client)]
    steps.append(recreation)
    let exposure = "On \(network), \(client) and all containers there can reach each other."
    let joinsOthers = !meant.sharesNetwork && !meant.networks.isEmpty
    return Remedy(steps, danger: joinsOthers ? exposure : nil)
  }
}
