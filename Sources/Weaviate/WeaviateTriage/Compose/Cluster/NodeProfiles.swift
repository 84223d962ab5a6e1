import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// Weaviate services that clients name and that compose does not start by default.
extension ClusterChecks {
  static func nodeProfiles(in stack: Stack) -> [Finding] {
    stack.project.services.compactMap { service in
      guard !service.isActive, WeaviateNode(service) != nil, let profile = service.profiles.first,
        !stack.clients(of: service).isEmpty
      else { return nil }
      return CheckRule("compose/weaviate/profile-inactive").finding(
        .info, service, "\(service.name) starts only with the profile \(profile.value)",
        at: [service.evidence(of: "profiles")],
        values: ["profile": [profile.value], "object": ["COMPOSE_PROFILES"]])
    }
  }
}
