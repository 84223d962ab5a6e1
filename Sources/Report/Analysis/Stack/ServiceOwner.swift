import StackModel
import Findings

/// Substitutes a service's actual user into advice that changes file ownership.
///
/// Product files know only the image's default user. With `user:` or PUID set, a chown to that
/// default would lock the service out of its own data.
struct ServiceOwner {
  let model: Stack

  /// The text before the owner in the commands of product files.
  private static let chown = "chown {service} -R "

  /// The finding with its `owner` value, and the owner in its `fix`, replaced by the service's user.
  func applied(to finding: Finding) -> Finding {
    guard let owner = finding.subject.flatMap({ model.user(of: $0.name) }) else { return finding }
    var finding = finding
    if finding.values["data"] != nil { finding.values["owner"] = [owner] }
    finding.values["fix"] = finding.values["fix"]?.map { fix in
      guard let start = fix.firstRange(of: Self.chown)?.upperBound else { return fix }
      return String(fix[..<start]) + owner + String(fix[start...].drop { $0 != " " })
    }
    return finding
  }
}
