import Basics
@testable import ComposeFile
@testable import ComposePatch
import Findings
@testable import WeaviateTriage
import Testing

/// The changes that errors of Weaviate lead to.
struct WeaviateErrorSettingsTests {
  struct Case: Sendable, CustomStringConvertible {
    var error: String
    var values: [String: [String]] = [:]
    var file = CheckCase.single()
    /// `service.path=value`, without `environment.`; empty if no change may be offered.
    var fixes: Set<String>

    var description: String { "\(error): \(fixes.sorted())" }

    func read(_ path: String) -> [UInt8]? {
      ["compose.yaml": file, ".env": "MISTRAL_API_KEY=secret\n"][path].map { Array($0.utf8) }
    }

    func changes(isLogged: Bool) -> [SettingChange] {
      let line = Finding(
        id: error.hasPrefix("app/") ? error : "weaviate/\(error)", kind: .log, severity: .warning,
        title: "", subject: .service("app"), values: values)
      let project = ComposeProject(files: ["compose.yaml"], readFile: read)
      return WeaviateErrorSettings(
        project, logged: FindingSet(isLogged ? [line] : []), readFile: read
      ).findings.flatMap(\.fixes)
    }
  }

  private static let keysOn = "AUTHENTICATION_APIKEY_ENABLED: 'true'"
  private static let oneKey = "\(keysOn), AUTHENTICATION_APIKEY_ALLOWED_KEYS: a"

  private static func backups(in path: String) -> String {
    """
    services:
      w:
        image: semitechnologies/weaviate:1.32.5
        volumes: [./backups:/saved, ./other:/other]
        environment: {BACKUP_FILESYSTEM_PATH: \(path)}
    """
  }

  static let cases: [Case] = [
    Case(
      error: "request/backup-id-unknown", file: backups(in: "/tmp/b"),
      fixes: ["w.BACKUP_FILESYSTEM_PATH=/saved"]),
    Case(error: "request/backup-id-unknown", file: backups(in: "/other"), fixes: []),
    Case(
      error: "auth/keys-invalid", file: CheckCase.single(oneKey),
      fixes: ["w.AUTHENTICATION_APIKEY_USERS=user"]),
    Case(
      error: "auth/keys-invalid",
      file: CheckCase.single("\(oneKey), AUTHORIZATION_ADMINLIST_USERS: 'x,y'"), fixes: []),
    Case(
      error: "auth/credentials-not-expected", file: CheckCase.single(client: "WEAVIATE_KEY: k"),
      fixes: [
        "w.AUTHENTICATION_APIKEY_ENABLED=true", "w.AUTHENTICATION_APIKEY_ALLOWED_KEYS=k",
        "w.AUTHENTICATION_APIKEY_USERS=user", "w.AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED=true",
      ]),
    Case(error: "auth/credentials-not-expected", fixes: []),
    Case(
      error: "auth/key-refused", file: CheckCase.single(oneKey, client: "WEAVIATE_KEY: b"),
      fixes: ["app.WEAVIATE_KEY=a"]),
    Case(
      error: "auth/key-refused",
      file: CheckCase.single(
        "\(keysOn), AUTHENTICATION_APIKEY_ALLOWED_KEYS: 'a,c'", client: "WEAVIATE_KEY: b"),
      fixes: []),
    Case(
      error: "auth/forbidden", file: CheckCase.single("AUTHORIZATION_ADMINLIST_ENABLED: 'true'"),
      fixes: []),
    Case(
      error: "module/api-key-missing", values: ["variable": ["MISTRAL_APIKEY\"}]}"]],
      fixes: ["w.MISTRAL_APIKEY=${MISTRAL_API_KEY}"]),
    Case(error: "module/api-key-missing", values: ["variable": ["COHERE_APIKEY"]], fixes: []),
    Case(
      error: "request/module-not-enabled", values: ["module": [#"\"text2vec-ollama\""#]],
      fixes: ["w.ENABLE_MODULES=text2vec-ollama"]),
    Case(
      error: "request/module-not-enabled", values: ["module": ["text2vec-transformers"]], fixes: []),
    Case(
      error: "backup/backend-missing", values: ["backend": ["filesystem"]],
      fixes: ["w.ENABLE_MODULES=backup-filesystem", "w.BACKUP_FILESYSTEM_PATH=/data/backups"]),
    Case(
      error: "request/provider-not-resolved", values: ["host": ["host.docker.internal"]],
      fixes: ["w.extra_hosts.host.docker.internal=host-gateway"]),
    Case(
      error: "request/tokenizer-off", values: ["tokenizer": ["GSE'"]],
      fixes: ["w.ENABLE_TOKENIZER_GSE=true"]),
    Case(
      error: "api/vector-length", values: ["got": ["8"], "want": ["16"]],
      file: CheckCase.single(client: "DIMENSIONS: '8'"), fixes: ["app.DIMENSIONS=16"]),
    Case(
      error: "request/query-maximum", values: ["offset": ["50000"], "limit": ["10"]],
      fixes: ["w.QUERY_MAXIMUM_RESULTS=50010"]),
    Case(
      error: "app/grpc-message-too-large", values: ["got": ["4000"], "limit": ["1000"]],
      file: CheckCase.single("GRPC_MAX_MESSAGE_SIZE: '1000'"),
      fixes: ["w.GRPC_MAX_MESSAGE_SIZE=5000"]),
    Case(
      error: "app/grpc-message-too-large", values: ["got": ["4000"], "limit": ["1000"]], fixes: []),
    Case(
      error: "request/not-enough-memory",
      file: CheckCase.single("GOMEMLIMIT: 100MiB", keys: "mem_limit: 1000m,"),
      fixes: ["w.GOMEMLIMIT=800MiB"]),
    Case(
      error: "request/not-enough-memory",
      file: CheckCase.single("GOMEMLIMIT: 800MiB", keys: "mem_limit: 1000m,"),
      fixes: ["w.GOMEMLIMIT=1600MiB", "w.mem_limit=2000m"]),
  ]

  @Test(arguments: cases)
  func anErrorLeadsToItsChanges(_ test: Case) {
    let written = test.changes(isLogged: true).map {
      "\($0.service).\($0.path.replacing("environment.", with: ""))=\($0.value ?? "")"
    }
    #expect(Set(written) == test.fixes)
  }

  @Test(arguments: cases)
  func nothingChangesWithoutTheError(_ test: Case) {
    #expect(test.changes(isLogged: false).isEmpty)
  }

  @Test func aKeyFromDotEnvIsReferencedAndNotCopied() throws {
    let test = Case(
      error: "module/api-key-missing", values: ["variable": ["MISTRAL_APIKEY"]],
      file: CheckCase.single("LOG_LEVEL: info"), fixes: [])
    let diff = try ComposePatch(
      test.changes(isLogged: true), files: ["compose.yaml"], readFile: test.read
    ).diff.text
    #expect(diff.contains("${MISTRAL_API_KEY}") && !diff.contains("$$") && !diff.contains("secret"))
  }
}
