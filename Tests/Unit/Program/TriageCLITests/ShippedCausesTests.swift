import StackModel
@testable import Diagnosis
@testable import Remedies
import Rules
@testable import WeaviateTriage
import Foundation
import TestSupport
import Testing

/// The causes that ship, held against what the diagnosis may offer.
struct ShippedCausesTests {
  private static let files = PatternFolder.builtIn.causes
  private static let causes: [Cause] = files.compactMap {
    try? CauseFile.read($0.root(), id: $0.id, path: $0.path)
  }

  @Test func thereAreCauses() {
    #expect(Self.causes.count > 100)
  }

  /// `patterns check` accepts every id that a shipped cause uses, so it cannot find their typos.
  @Test func evidenceFromWeaviateLogsNamesASignature() {
    let signatures = Set(RuleLibrary([PatternFolder.builtIn]).signatures.map(\.id))
    let unknown = Self.causes.flatMap { $0.evidence.map(\.finding) }.filter { id in
      let parts = id.split(separator: "/")
      return parts.count > 2 && parts[0] == "weaviate" && !signatures.contains(id)
        && !["api", "logs", "rejoin"].contains(parts[1])
    }
    #expect(unknown == [])
  }

  @Test(arguments: [
    "prune", "sed -i", "awk -v", "} env", ".Config.Env}}'", "json .Config.Env", "$(docker ps",
    "listeners}", "{up-all}", "{set-client-password}", "grep -r", "chmod -R", "find .",
  ])
  func noCommandReachesBeyondItsServiceOrPrintsSecrets(text: String) {
    let found = Self.causes.filter { !$0.id.hasPrefix("weaviate/") }.filter { cause in
      let steps = Self.all(cause.remedy?.steps ?? [])
      return (steps.flatMap { [$0.command, $0.check] } + [cause.nextCheck?.command])
        .contains { $0?.contains(text) ?? false }
    }
    #expect(found.map(\.id) == [])
  }

  @Test(arguments: [true, false])
  func everyNextCheckOnlyReads(composed: Bool) {
    let changing = Self.causes.filter { cause in
      guard let command = cause.nextCheck?.command else { return false }
      // Without a project there is no compose command, and the check is not offered.
      if !composed, command.contains("{compose}") { return false }
      return
        !(Self.scope(composed: composed).command(command).map(ReadOnlyCommand.isReadOnly)
        ?? false)
    }
    #expect(changing.map { "\($0.id): \($0.nextCheck?.command ?? "")" } == [])
  }

  @Test(arguments: ["{define:", "() {", "sed ", "grep ", "awk ", "curl"])
  func aWeaviateRemedyHasNoShellProgram(text: String) {
    let found = Self.causes.filter { $0.id.hasPrefix("weaviate/") }.filter { cause in
      Self.all(cause.remedy?.steps ?? []).contains { $0.command?.contains(text) ?? false }
    }
    #expect(found.map(\.id) == [])
  }

  @Test func stepsNameOnlyWhatCanBeKnown() {
    let scope = Self.scope(composed: true)
    let wrong = Self.causes.filter { !$0.id.hasPrefix("weaviate/") }.flatMap { cause in
      Self.all(cause.remedy?.steps ?? []).flatMap { [$0.command, $0.check].compactMap { $0 } }
        .filter { scope.command($0) == nil }.map { "\(cause.id): \($0)" }
    }
    #expect(wrong == [])
  }

  private static func all(_ steps: [StepTemplate]) -> [StepTemplate] {
    steps.flatMap { [$0] + all($0.otherwise ?? []) }
  }

  /// A stack of which everything is known.
  private static func scope(composed: Bool) -> StepScope {
    let products = [
      "app", "postgres", "redis", "nginx", "mariadb", "rabbitmq", "etcd", "mongodb", "kafka",
      "elasticsearch", "haproxy", "prometheus", "mosquitto",
    ]
    var stack = Deployment(
      services: products.map { name in
        var service = DeployedService(name)
        service.isComposed = composed
        service.container = name
        service.environment = ["PERSISTENCE_DATA_PATH": "/data"]
        service.product = name == "app" ? nil : name
        service.mounts = [
          .init(source: "./\(name)", target: "/data", isReadOnly: false),
          .init(source: "./a.conf", target: "/a.conf", isReadOnly: true),
        ]
        return service
      })
    stack.composeFile = composed ? "compose.yaml" : nil
    var steps = StepValues()
    for fact in [
      "data-path", "user", "inner-port", "network-key", "port", "heap", "written-user",
      "memory-doubled", "sized-mount",
    ] {
      for name in products { steps.services[name, default: [:]][fact] = ["x"] }
    }
    steps.shell = ClusterShell.texts(wantsKey: true)
    let values = [
      "path", "file", "source", "mount", "port", "volume", "variable", "module", "command", "peer",
      "listening", "unresolved", "user", "database", "old", "stored", "before",
      "setting", "host", "address", "owner", "data", "fix",
      "server-setting", "client-setting", "client-line", "server", "peer-port", "heap-room",
    ]
    return StepScope(
      stack: stack, values: steps, services: ["app"], peer: "redis",
      found: Dictionary(uniqueKeysWithValues: values.map { ($0, ["/data/x"]) })
        .merging(["data": ["/data"]]) { $1 },
      other: {
        $0.contains("/") || $0.hasPrefix("weaviate.") || $0.hasPrefix("cluster:") ? ["x"] : nil
      })
  }
}
