import Basics
import ComposeFile
import Docker
import Findings

/// Substitutes a service's actual user into advice that changes file ownership.
///
/// Product files know only the image's default user. With `user:` or PUID set, a chown to that
/// default would lock the service out of its own data.
struct ServiceOwner {
  let engine: EngineRecords
  let project: ComposeProject?

  /// The text before the owner in the commands of product files.
  private static let chown = "chown {service} -R "
  /// The pairs of variables with which images choose the user that they switch to.
  private static let variables = [
    ("PUID", "PGID"), ("UID", "GID"), ("USER_UID", "USER_GID"), ("APP_UID", "APP_GID"),
  ]

  /// The finding with its `owner` value, and the owner in its `fix`, replaced by the service's user.
  func applied(to finding: Finding) -> Finding {
    guard let owner = finding.subject.flatMap({ user(of: $0.name) }) else { return finding }
    var finding = finding
    if finding.values["data"] != nil { finding.values["owner"] = [owner] }
    finding.values["fix"] = finding.values["fix"]?.map { fix in
      guard let start = fix.firstRange(of: Self.chown)?.upperBound else { return fix }
      return String(fix[..<start]) + owner + String(fix[start...].drop { $0 != " " })
    }
    return finding
  }

  /// The user as chown takes it; nil for root, whose entrypoint may switch to the default user.
  private func user(of service: String) -> String? {
    let container = engine.inspections.values.first { $0.service == service }
    let composed = project?.services.first { $0.name == service }
    func variable(_ name: String) -> String? {
      let value =
        container?.variable(name) ?? composed?.environment.first { $0.name == name }?.value
      return value.flatMap { UInt32($0) == nil ? nil : $0 }
    }
    let chosen = Self.variables.compactMap { uid, gid in
      variable(uid).map { [$0, variable(gid)].compactMap { $0 }.joined(separator: ":") }
    }
    let set = [engine.processUser(of: service)?.text, container?.user ?? composed?.user?.value]
    return (set.compactMap { $0 } + chosen).first(where: Self.isUnprivileged)
  }

  private static func isUnprivileged(_ user: String) -> Bool {
    user.first.map { $0.isLetter || $0.isNumber } == true
      && user.allSatisfy { $0.isAlphanumeric(or: "_-:") }
      && !["0", "root"].contains(user.prefix { $0 != ":" })
  }
}
