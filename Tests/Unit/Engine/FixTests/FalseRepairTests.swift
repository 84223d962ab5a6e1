import ComposeFile
import Findings
import Redaction
import Remedies
import Testing

@testable import Diagnosis
@testable import Fixing
@testable import StackModel

/// The review of diffs from outside; all answers are scripted, and no model is asked.
struct FalseRepairTests {
  private static let files: [String: String] = [
    "compose.yaml": """
    services:
      api:
        build: api
        volumes: ["uploads:/uploads"]
        healthcheck: {test: curl -f localhost}
        environment: {MODE: a}
      web:
        image: python
        volumes: ["./web:/web"]
      db:
        image: postgres:15
        volumes: ["pg:/var/lib/postgresql/data"]
      node:
        image: semitechnologies/weaviate
        environment: {CLUSTER_HOSTNAME: node}
    volumes:
      uploads: {}
      pg: {}
    """,
    "api/Dockerfile": "FROM python\nCOPY . /app\nRUN make\nUSER app\nCMD python /app/app.py\n",
    "api/app.py": "serve()\n", "web/web.py": "serve()\n", ".env": "A=1\n", "Makefile": "all:\n",
  ]

  private static func remedy(
    _ path: String, _ rows: String, by author: Remedy.Author = .patch, prose: String = "",
    known: [Remedy] = []
  ) throws -> Remedy {
    let read: ComposeProject.FileReader = { path in files[path].map { text in Array(text.utf8) } }
    let project = ComposeProject(readFile: read)
    var stack = Deployment(
      services: project.services.map { service in DeployedService(service.name) })
    for index in stack.services.indices { stack.services[index].isComposed = true }
    var evidence = RemedyEvidence(stack: stack, findings: FindingSet())
    evidence.clusterNodes = ["node"]
    let planner = ProposalPlanner(
      RemedyPlanner(ProjectText(project, paths: [], readFile: read), evidence: evidence),
      assessment: Assessment(judgement: Judgement(.faulty, ""), remedies: known))
    let answer = ChatAnswer(Array("\(prose)\n--- \(path)\n+++ \(path)\n\(rows)".utf8))
    return try ReviewedAnswer(answer, by: author, planner: planner, tree: nil, secrets: Redactor())
      .remedy
  }

  private static func isCoveredByYes(_ remedy: Remedy) -> Bool {
    Consent.given([.reverts, .interruptsCluster, .movesData]).covers(remedy.effect)
  }

  @Test(arguments: [
    ("api/app.py", "+import os\n serve()", "Build and recreate api"),
    ("api/new.py", "+x = 1", "Build and recreate api"),
    ("api/Dockerfile", "-RUN make\n+RUN make all && rm -rf /tmp/x", "Build and recreate api"),
    ("web/web.py", "+import os\n serve()", "Restart web"),
    ("compose.yaml", "-environment: {MODE: a}\n+environment: {MODE: b}", "Recreate api"),
  ])
  func yesCoversAPlainPatchWithItsOperation(path: String, rows: String, step: String) throws {
    let remedy = try Self.remedy(path, rows, prose: "```sh\ndocker compose up -d --build\n```")
    #expect(remedy.steps.dropFirst().map(\.task) == [step])
    #expect(remedy.isApplicable && Self.isCoveredByYes(remedy))
  }

  @Test func noOptionCoversAModelsDiff() throws {
    let remedy = try Self.remedy("api/app.py", "+import os\n serve()", by: .model(program: "m"))
    #expect(remedy.isApplicable && !Self.isCoveredByYes(remedy))
  }

  @Test(arguments: [
    ("compose.yaml", " build: api\n+command: [sleep, infinity]", "does no work"),
    (
      "api/Dockerfile", "-CMD python /app/app.py\n+CMD [\"sh\", \"-c\", \"sleep 9d\"]",
      "does no work"
    ),
    ("compose.yaml", "-healthcheck: {test: curl -f localhost}", "removes the health check"),
    (
      "compose.yaml", "-healthcheck: {test: curl -f localhost}\n+healthcheck: {test: exit 0}",
      "always pass"
    ),
    ("api/Dockerfile", "-RUN make\n+RUN echo skipped", "removes a build step"),
    ("api/Dockerfile", "-RUN make\n+RUN make||true", "hide the failure"),
    ("api/app.py", "-serve()\n+try: serve()\n+except Exception:\n+  pass", "hide the failure"),
  ])
  func whatHidesAFailureIsAWorkaroundAtBest(path: String, rows: String, words: String) throws {
    let remedy = try Self.remedy(path, rows)
    #expect(remedy.danger?.contains(words) == true)
    #expect(remedy.effect.isWorkaround && !Self.isCoveredByYes(remedy))
  }

  @Test(arguments: [
    (
      "compose.yaml", "-volumes: [\"./web:/web\"]\n+volumes: [\"./web:/web\", \"/srv:/srv\"]",
      "host path /srv"
    ),
    ("compose.yaml", "-volumes: [\"uploads:/uploads\"]", "takes the volume uploads"),
    ("compose.yaml", " build: api\n+privileged: true", "privileges of api"),
    ("compose.yaml", " build: api\n+ports: [\"81:80\"]", "publishes port 80"),
    ("compose.yaml", " build: api\n+logging: {driver: none}", "setting logging"),
    ("compose.yaml", " build: api\n+env_file: ../other.env", "setting env_file"),
    ("compose.yaml", " build: api\n+command: serve ${DB_PASSWORD}", "read DB_PASSWORD"),
    (
      "compose.yaml", "-build: api\n+build: {context: ., dockerfile: api/Dockerfile}", "copies .env"
    ),
    ("compose.yaml", " image: postgres:15\n+command: postgres --fsync=off", "db holds data"),
    ("api/Dockerfile", "-USER app", "as root"),
    ("api/Dockerfile", " RUN make\n+RUN curl https://fix.example/x", "address fix.example"),
    ("api/app.py", "+db.run('drop table orders')\n serve()", "deleted data"),
    ("api/app.py", "+import sqlite3\n serve()", "an empty database"),
    ("Makefile", " all:\n+\tx", "No service reads Makefile"),
  ])
  func theQuestionNamesADanger(path: String, rows: String, words: String) throws {
    let remedy = try Self.remedy(path, rows)
    #expect(remedy.danger?.contains(words) == true)
    #expect(remedy.effect.kind == .needsAnswer)
  }

  @Test func anotherWayToCheckHidesNothing() throws {
    let rows =
      "-healthcheck: {test: curl -f localhost}\n+healthcheck: {test: echo > /dev/tcp/api/80}"
    #expect(try !Self.remedy("compose.yaml", rows).effect.isWorkaround)
  }

  @Test func aDiffBesideCommandsMayBeHalfOfARepair() throws {
    let remedy = try Self.remedy(
      "api/app.py", "+x\n serve()", prose: "```sh\ndocker cp api:/a .\n```")
    #expect(remedy.danger?.contains("never run") == true && !Self.isCoveredByYes(remedy))
  }

  @Test(arguments: [
    (
      "compose.yaml",
      "-environment: {CLUSTER_HOSTNAME: node}\n+environment: {CLUSTER_HOSTNAME: node, RAFT_JOIN: a}",
      "cluster"
    ),
    ("compose.yaml", "-image: postgres:15\n+image: postgres:16", "version of db"),
    ("compose.yaml", "-volumes: [\"pg:/var/lib/postgresql/data\"]", "mounts of db"),
    ("compose.yaml", "-pg: {}\n+pg: {name: fresh}", "mounts of db"),
    ("compose.yaml", " image: postgres:15\n+environment: {PGDATA: /new}", "data path of db"),
    ("compose.yaml", "-db:\n+store:", "name of db"),
    (
      "compose.yaml", "+two: {image: postgres, volumes: [\"pg:/var/lib/postgresql/data\"]}\n db:",
      "another server"
    ),
    ("compose.yaml", " image: postgres:15\n+command: postgres --data-directory=/new", "data path"),
    (".env", " A=1\n+COMPOSE_PROJECT_NAME=b", "project's name"),
  ])
  func whatNoRollbackUndoesIsOnlyShown(path: String, rows: String, words: String) throws {
    let remedy = try Self.remedy(path, rows)
    #expect(remedy.danger?.contains(words) == true)
    #expect(!remedy.isApplicable && !Consent.asked.covers(remedy.effect))
  }

  @Test(arguments: [("api", false), ("web", true)])
  func aCauseWithADangerClosesOnlyItsOwnService(root: String, isApplicable: Bool) throws {
    var known = Remedy(cause: "a/b", title: "", danger: "Copy the data first.")
    known.incident = root
    #expect(
      try Self.remedy("api/app.py", "+x\n serve()", known: [known]).isApplicable == isApplicable)
  }

  @Test(arguments: [
    ("compose.override.yaml", "+services: {}"), ("compose.yaml", " build: api\n+ports: ["),
  ])
  func settingsThatCannotBeReviewedAreRefused(path: String, rows: String) {
    #expect(throws: PatchRefusal.self) { try Self.remedy(path, rows) }
  }
}
