@testable import WeaviateTriage
@testable import ComposeChecks
@testable import StackModel
@testable import ComposeFile
import Findings
import TestSupport
import Testing

/// Stacks that work, each of a kind on which a check once warned.
struct FalseAlarmTests {
  @Test(arguments: [(",INSIDE_ONLY://kafka:29092", false), ("", true)])
  func kafkaMayAdvertiseLocalhostBesideItsName(second: String, isReported: Bool) {
    let text = """
      services:
        kafka:
          image: apache/kafka:4.0.0
          environment: {KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://localhost:9092\(second)'}
        api: {image: 'shop:1', environment: {KAFKA_BOOTSTRAP_SERVERS: 'kafka:29092'}}
      """
    #expect(Self.warnings(text).contains("compose/kafka-advertises-localhost") == isReported)
  }

  /// The ids of what is reported at warning or above.
  private static func warnings(_ text: String, _ files: [String: String] = [:]) -> [String] {
    let files = files.merging(["compose.yaml": text]) { $1 }
    let read: ComposeProject.FileReader = { path in files[path].map { Array($0.utf8) } }
    let project = ComposeProject(files: ["compose.yaml"], readFile: read)
    return CheckList.all.findings(in: project, readFile: read, hasAllFiles: true).all
      .filter { $0.severity >= .warning }.map(\.id)
  }

  private static let redis =
    "redis: {image: 'redis:7', command: 'redis-server --requirepass geheim'}"

  @Test(
    arguments: [
      // A password under a name of the program's own.
      ["app: {image: 'a:1', environment: {REDIS_HOST: redis, REDIS_AUTH: geheim}}", redis],
      ["app: {image: 'a:1', environment: {REDIS_HOST: redis, CACHE_KEY: geheim}}", redis],
      [
        "app: {image: 'a:1', environment: {REDIS_HOST: redis}, command: 'serve -p geheim'}", redis,
      ],
      // A requirement that an empty variable takes back.
      [
        "app: {image: 'a:1', environment: {REDIS_URL: 'redis://redis:6379'}}",
        "redis: {image: 'redis:7', command: 'redis-server --requirepass \"\"'}",
      ],
      // The profile without a name is active where none is requested.
      [
        "app: {image: 'a:1', environment: {QUEUE_URL: 'amqp://queue'}}",
        "queue: {image: 'rabbitmq:4', profiles: ['', extra]}",
      ],
      // A shell for people, and programs that wait themselves.
      ["cli: {image: 'a:1', depends_on: [db], entrypoint: /bin/sh, tty: true}", database],
      ["cli: {image: 'a:1', depends_on: [db], command: sleep infinity}", database],
      [
        "app: {image: 'a:1', depends_on: [db], command: './wait-for-it.sh db:5432 -- serve'}",
        database,
      ],
      ["app: {image: 'a:1', depends_on: [db], environment: {WAIT_HOSTS: 'db:5432'}}", database],
      // Quotes that a map's value was given on purpose.
      ["app: {image: 'a:1', environment: {NODES: \"''\"}}"],
      // A node's own name.
      ["app: {image: 'a:1', environment: {WEAVIATE_CLUSTER_HOSTNAME: node1}}"],
    ])
  func nothingIsWrongWith(services: [String]) {
    #expect(Self.warnings(CheckCase.services(services)) == [])
  }

  private static let database =
    "db: {image: 'postgres:17', environment: {POSTGRES_PASSWORD: x}}"

  @Test func aSharedFileIsNoSettingOfTheServersThatReadIt() {
    let text = CheckCase.services([
      "redis: {image: 'redis:7', env_file: s.env}", "app: {image: 'a:1', env_file: s.env}",
    ])
    let found = Self.warnings(text, ["s.env": "PLUGIN_URL=http://host.docker.internal:5002\n"])
    #expect(found == ["compose/host-docker-internal"])
  }

  @Test func aWrongPasswordIsStillFound() {
    let app = "app: {image: 'a:1', environment: {REDIS_HOST: redis, REDIS_PASSWORD: other}}"
    #expect(Self.warnings(CheckCase.services([app, Self.redis])) == ["compose/credentials-differ"])
  }

  @Test func postgres18WantsItsVolumeAboveTheOldPath() {
    for image in ["postgres:18", "postgres:18.1-alpine", "pgvector/pgvector:0.8.1-pg18"] {
      func stack(_ path: String) -> String {
        CheckCase.services([
          "db: {image: '\(image)', environment: {POSTGRES_PASSWORD: x}, volumes: ['data:\(path)']}"
        ]) + "volumes: {data: {}}\n"
      }
      #expect(
        Self.warnings(stack("/var/lib/postgresql/data")) == ["compose/data-mount-beside-path"])
      #expect(Self.warnings(stack("/var/lib/postgresql")) == [])
    }
  }
}
