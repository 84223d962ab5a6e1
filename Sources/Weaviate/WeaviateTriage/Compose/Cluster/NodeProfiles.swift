import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// Weaviate services that clients name and that compose does not start by default.
struct NodeProfiles: WeaviateCheck {
  static let inactive = CheckRule(
    "compose/weaviate/profile-inactive",
    "A client names a Weaviate service whose profile is not enabled by the project's files.")
  static let rules = [inactive]

  func findings(in clusters: [WeaviateCluster], _ stack: Stack) -> [Finding] {
    stack.project.services.compactMap { service in
      guard !service.isActive, WeaviateNode(service) != nil, let profile = service.profiles.first,
        !stack.clients(of: service).isEmpty
      else { return nil }
      return Self.inactive.finding(
        .info, service, "\(service.name) starts only with the profile \(profile.value)",
        proves: "Without --profile or COMPOSE_PROFILES, compose does not create the service.",
        at: [service.evidence(of: "profiles")],
        values: ["profile": [profile.value], "object": ["COMPOSE_PROFILES"]])
    }
  }
}
