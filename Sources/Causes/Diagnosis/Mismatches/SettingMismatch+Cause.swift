import Findings
import StackModel

extension SettingMismatch {
  /// The id of the cause under which the mismatch is reported.
  var causeID: String {
    let hasOwnLogin = ["postgres", "mariadb", "redis", "rabbitmq"].contains(product)
    let login = product.flatMap { hasOwnLogin ? $0 + "/auth-failed" : nil }
    return switch kind {
    case .unknownHost: "docker/service-name-wrong"
    case .hostGateway: "docker/host-gateway-missing"
    case .localhost: "app/connects-to-localhost"
    case .noSharedNetwork: "docker/networks-disjoint"
    case .port:
      connection?.isUpstream == true && wrong.setting.name.hasSuffix("_pass")
        ? "nginx/upstream-port-wrong" : "app/upstream-port-wrong"
    case .loopbackOnly: "app/listens-on-loopback"
    case .user, .guestUser, .password, .sharedSecret: login ?? "failure/wrong-credentials"
    case .database:
      product == "postgres" ? "postgres/database-missing" : login ?? "failure/database-not-prepared"
    case .quotes: "failure/setting-invalid"
    case .handedPath, .misplacedFile: "failure/file-missing"
    }
  }
}

extension EvidenceBase {
  /// The findings of mismatches that support no cause: their client's line is about another peer.
  var refutedFindings: FindingSet {
    let refuted = Dictionary(grouping: mismatches) { [$0.kind.id, $0.service] }.values.filter {
      $0.allSatisfy { mismatch in
        decisive[mismatch.client].map { mismatch.mention(in: $0.evidence.text) } == .another
      }
    }
    return FindingSet(refuted.map { $0[0].finding })
  }
}
