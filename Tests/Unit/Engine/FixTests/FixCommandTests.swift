@testable import Diagnosis
import Docker
@testable import Fixing
import Redaction
@testable import TriageCLI
import Foundation
import TestSupport
import Testing

struct FixCommandTests {
  private static func fix(_ arguments: [String]) -> CommandLineProgram.Outcome {
    let terminal = Terminal(environment: [:], outputIsTerminal: false)
    return FixCommand.run(
      arguments: arguments,
      CommandContext(terminal: terminal, readFile: CommandLineProgram.readFile))
  }

  private static func sample(_ name: String) -> String {
    Repository.root.appending(path: "samples/\(name)").path()
  }

  @Test func theScriptOfASampleEditsItsFileInPlaceForAReload() {
    let outcome = Self.fix([Self.sample("nginx-upstream-timeout")])
    #expect(outcome.status == 0)
    #expect(outcome.output.contains("edit <<'EDIT'") && outcome.output.contains("timeout 600s;"))
  }

  @Test func aPasswordIsCopiedWithoutBeingShown() {
    let output = Self.fix([Self.sample("postgres-wrong-password")]).output
    #expect(output.contains("\nlogtriage edit <<") && output.contains("DB_PASSWORD: {{1}}"))
    #expect(!Placeholder.occurs(in: output))
  }

  @Test func savedInputIsNotApplied() {
    let log = Self.sample("postgres-wrong-password") + "/logs"
    #expect(Self.fix([log, "--apply", "--yes"]).status == 2)
  }

  @Test func aLineBreakInProseStaysInTheComment() {
    let remedy = Remedy(cause: "a/b", title: "x\nrm -rf y", steps: [Remedy.Step("x\nrm -rf y")])
    let assessment = Assessment(judgement: Judgement(.faulty, ""), remedies: [remedy])
    let script = FixScript(
      FixDiagnosis(assessment: assessment, shown: assessment, redactor: Redactor()))
    #expect(script.text.split(separator: "\n").dropLast().allSatisfy { $0.hasPrefix("#") })
    #expect(script.text.hasSuffix("by hand.' >&2; exit 1\n"))
  }

  @Test(arguments: [true, false])
  func aStackWithARiskIsNotSaidToNeedNoRepair(hasRisk: Bool) {
    var assessment = Assessment(judgement: Judgement(.healthy, "No fault was found."), remedies: [])
    assessment.risks = hasRisk ? [Risk(id: "a/b", explanation: "addresses are swapped")] : []
    let script = FixScript(
      FixDiagnosis(assessment: assessment, shown: assessment, redactor: Redactor()))
    #expect(script.text.contains("# RISK: addresses are swapped [a/b]") == hasRisk)
    #expect(script.text.contains("nothing to repair") != hasRisk)
  }

  @Test(arguments: [
    (#""listeners": [],"#, ["api"]), (#""listeners": [{"scope": "all", "port": 80}],"#, []),
    ("", []),
  ])
  func aServerThatWasSeenWithoutASocketIsStillStarting(listeners: String, names: [String]) throws {
    let inspect = """
      [{"Id": "a", "Name": "/a", "State": {"Status": "running", "Running": true},
        "Config": {"Image": "api", "Labels": {"com.docker.compose.service": "api"}},
        "HostConfig": {"PortBindings": {"80/tcp": [{"HostIp": "", "HostPort": "8080"}]}},
        "NetworkSettings": {"Ports": {"80/tcp": [{"HostIp": "0.0.0.0", "HostPort": "8080"}]}}}]
      """
    let check = Data("{\(listeners) \"container\": \"a\", \"paths\": {}}".utf8)
    let well = Assessment(judgement: Judgement(.healthy, ""))
    let diagnosis = FixDiagnosis(
      assessment: well, shown: well, redactor: Redactor(),
      containers: try ContainerInspection.list(json: Array(inspect.utf8)),
      checks: [try JSONDecoder().decode(ContainerCheck.self, from: check)])
    #expect(diagnosis.notListening.sorted() == names)
  }
}
