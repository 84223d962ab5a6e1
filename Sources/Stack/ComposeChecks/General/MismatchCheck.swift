package import ComposeFile
package import Findings
import StackModel

/// Lists the mismatches of the stack model that are worth a look before anything fails.
struct MismatchCheck: ComposeCheck {
  static let rules: [CheckRule] = [
    rule(
      .unknownHost,
      "A setting names a host that is no service, alias, container or host of the stack."),
    rule(
      .hostGateway,
      "host.docker.internal is used without an extra_hosts entry; plain Linux engines lack the name."
    ),
    rule(
      .localhost,
      "A client is told to ask localhost, its own container, while another service is what it needs."
    ),
    disjoint,
    rule(
      .port, "A client asks a service of the stack on a port where that service does not listen."),
    rule(
      .loopbackOnly,
      "A service is told to listen on its own loopback, where no other container reaches it."),
    rule(
      .password,
      "A client's user or password is not the one that the service it names is set up with."),
    rule(.database, "A client asks for a database that the service it names does not create."),
    rule(
      .guestUser,
      "A client logs in to RabbitMQ as guest, who may only come from the broker's own container."),
    rule(.quotes, "A value of the list form has quotes around it, which become part of the value."),
    rule(.sharedSecret, "A client has another token than the service that it names."),
    rule(
      .handedPath, "A proxy hands its server the path of a script that the server has elsewhere."),
    rule(.misplacedFile, "A configuration file is mounted beside the path that the program reads."),
  ]
  fileprivate static let disjoint = rule(
    .noSharedNetwork, "A client and the service that it names share no network.")

  /// The variables whose unknown hosts another check reports.
  let skippedVariables: Set<String>

  private static func rule(_ kind: SettingMismatch.Kind, _ summary: String) -> CheckRule {
    CheckRule(kind.id, summary)
  }

  func findings(in stack: Stack) -> [Finding] {
    stack.mismatches.ofSettings.filter {
      $0.certainty >= .possible
        && !($0.kind == .unknownHost && skippedVariables.contains($0.wrong.setting.name))
    }.map(\.finding)
  }
}

extension ComposeService {
  /// The finding that this service cannot reach another, because they share no network.
  package func noSharedNetwork(with target: ComposeService, at evidence: Evidence) -> Finding {
    let own = networks.map(\.name)
    let others = target.networks.map(\.name)
    return MismatchCheck.disjoint.finding(
      .error, self, "\(name) and \(target.name) share no network",
      proves: "\(name) is on \(own.joined(separator: ", ")), \(target.name) on "
        + "\(others.joined(separator: ", ")): the name does not even resolve.",
      at: [evidence, target.evidence(of: "networks")],
      values: ["peer": [target.name], "networks": own + others])
  }
}
