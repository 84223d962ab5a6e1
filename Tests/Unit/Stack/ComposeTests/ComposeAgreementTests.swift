@testable import ComposeFile
import TestSupport
import Testing

/// What compose 5 makes of small projects; every expected value was printed by its `config`.
struct ComposeAgreementTests {
  private static func environment(
    _ files: [String: String], names: [String] = [], environmentFiles: [String]? = nil,
    folder: String? = nil, of service: String = "a"
  ) -> [String: String] {
    let project = ComposeProject(
      files: names, environmentFiles: environmentFiles, folder: folder
    ) { files[$0].map { Array($0.utf8) } }
    let pairs = project[service: service]?.environment.map { ($0.name, $0.value) } ?? []
    return Dictionary(pairs) { $1 }
  }

  private static func service(_ base: String, _ over: String) -> ComposeService? {
    let files = [
      "compose.yaml": "services: {a: {image: x, \(base)}}",
      "compose.override.yaml": "services: {a: {\(over)}}",
    ]
    let project = ComposeProject { files[$0].map { Array($0.utf8) } }
    return project[service: "a"]
  }

  // MARK: Variables

  @Test func anEnvFileSeesEarlierOnesAndTheServicesOwn() {
    let found = Self.environment([
      "compose.yaml": "services: {a: {image: x, env_file: [a.env, b.env], environment: {N: o}}}",
      "a.env": "H=db\n", "b.env": "U=$H/$N\nH=other\n",
    ])
    #expect(found == ["H": "other", "N": "o", "U": "db/o"])
  }

  @Test func theProjectsVariablesAreStrongerInsideEnvFiles() {
    let found = Self.environment([
      "compose.yaml": "services: {a: {image: x, env_file: a.env}}", ".env": "H=project\n",
      "a.env": "H=file\nU=$H\n",
    ])
    #expect(found == ["H": "file", "U": "project"])
  }

  @Test func anotherEnvironmentFileReplacesDotEnv() {
    let files = [
      "compose.yaml": "services: {a: {image: x, environment: {H: $H, N: '${N-none}'}}}",
      ".env": "H=dev\nN=dev\n", "prod.env": "H=prod\n", "more.env": "H=more\nN=$H\n",
    ]
    #expect(Self.environment(files) == ["H": "dev", "N": "dev"])
    #expect(Self.environment(files, environmentFiles: ["prod.env"]) == ["H": "prod", "N": "none"])
    #expect(
      Self.environment(files, environmentFiles: ["prod.env", "more.env"])
        == ["H": "more", "N": "more"])
  }

  @Test(
    arguments: [
      ("", "Some Folder", "somefolder"), ("name: Foo Bar\n", "x", "foobar"),
      ("name: \"q\" # why\n", "x", "q"), ("", nil, "default"),
    ] as [(String, String?, String)])
  func theProjectsNameIsAlwaysSet(head: String, folder: String?, expected: String) {
    let text = head + "services: {a: {image: x, environment: {P: $COMPOSE_PROJECT_NAME}}}"
    #expect(Self.environment(["compose.yaml": text], folder: folder) == ["P": expected])
  }

  // MARK: Include

  private static let included = "services: {b: {image: y, environment: [P, 'Q=$P']}}"

  @Test func anIncludedProjectPassesItsOwnVariablesOn() {
    var files = [
      "compose.yaml": "include: [s/compose.yaml]\nservices: {a: {image: x, environment: [P]}}",
      "s/compose.yaml": Self.included, "s/.env": "P=1\n",
    ]
    #expect(Self.environment(files, of: "b") == ["P": "1", "Q": "1"])
    #expect(Self.environment(files) == [:])
    files["s/compose.yaml"] = "services: {b: {image: y, environment: {P: , Q: $P}}}"
    #expect(Self.environment(files, of: "b") == ["Q": "1"])
  }

  @Test func aServiceThatIsAlsoIncludedIsMerged() {
    let files = [
      "compose.yaml": "include: [s.yaml]\nservices: {b: {environment: {P: own, E: e}}}",
      "s.yaml": Self.included,
    ]
    #expect(Self.environment(files, of: "b") == ["P": "own", "E": "e", "Q": ""])
  }

  @Test func severalDocumentsAreOneProject() {
    let text =
      "services: {a: {image: x, environment: {A: 1}}}\n---\nservices: {a: {environment: {B: 2}}}"
    #expect(Self.environment(["compose.yaml": text]) == ["A": "1", "B": "2"])
  }

  // MARK: Overrides

  @Test func anEmptyCommandTakesTheOldOneAway() {
    #expect(Self.service("command: [serve]", "command: null")?.command == nil)
    #expect(Self.service("command: [serve]", "user: u")?.command?.value == ["serve"])
  }

  @Test func resetTakesOneVariableAway() {
    let service = Self.service("environment: {A: a, B: b}", "environment: {A: !reset null}")
    #expect(service?.environment.map(\.name) == ["B"])
    #expect(service?.unsetPassThroughs == [])
  }

  @Test(arguments: ["'8080:80/tcp'", "{target: 80, published: '8080'}", "'0.0.0.0:8080:80'"])
  func onePortInTwoFormsIsOne(other: String) {
    #expect(Self.service("ports: ['8080:80']", "ports: [\(other)]")?.ports.count == 1)
    #expect(Self.service("ports: ['8081:80']", "ports: [\(other)]")?.ports.count == 2)
  }

  @Test func aRepeatedEnvFileKeepsItsPosition() {
    let service = Self.service("env_file: [a.env, b.env]", "env_file: [a.env]")
    #expect(service?.environmentFiles.map(\.path) == ["a.env", "b.env"])
  }

  @Test func devicesAreIdentifiedByTheirPathInside() {
    let service = Self.service("devices: [/dev/fuse]", "devices: [/dev/kvm, '/dev/x:/dev/fuse']")
    #expect(service?.node["devices"]?.texts.map(\.value) == ["/dev/x:/dev/fuse", "/dev/kvm"])
  }

  @Test func loggingIsReplacedByAnotherDriverOnly() {
    let options = "logging: {options: {max-size: 10m}}"
    #expect(Self.service(options, "logging: {driver: local}")?.logging?.options.count == 1)
    let file = "logging: {driver: json-file, options: {max-size: 10m}}"
    #expect(Self.service(file, "logging: {driver: local}")?.logging?.options.count == 0)
  }

  @Test func aBuildFolderSurvivesAddedArguments() {
    let service = Self.service("build: ./app", "build: {args: {X: '1'}}")
    #expect(service?.build?.context == "./app")
    #expect(service?.node[path: ["build", "args", "X"]]?.text == "1")
    #expect(Self.service("build: {args: {X: '1'}}", "build: ./b")?.build?.context == "./b")
  }
}
