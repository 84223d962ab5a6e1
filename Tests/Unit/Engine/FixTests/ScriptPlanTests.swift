@testable import Diagnosis
@testable import Fixing
import Testing

struct ScriptPlanTests {
  private let remedy = FakeRepairSite.remedy("right\n")

  private func diagnosis() throws -> FixDiagnosis {
    try FakeRepairSite([remedy]).diagnose(isTrial: true)
  }

  @Test(arguments: ["shop", "a b", "a\nPLAN\nrm x", "= fix"])
  func aPlanIsReadAsItWasWritten(name: String) {
    let lines = ScriptPlan(remedy, arguments: ["--exec", name]).lines
    #expect(ScriptPlan(parsing: Array(lines.joined(separator: "\r\n").utf8))?.lines == lines)
  }

  @Test(arguments: ["", "@ a:1\n-a\n", "= fix shop\n@ a:1\n"])
  func editsAreNoPlan(text: String) {
    #expect(ScriptPlan(parsing: Array(text.utf8)) == nil)
  }

  @Test func theCheckComesBeforeTheFirstChange() throws {
    let commands = FixScript(try diagnosis()).text.split(separator: "\n").filter { line in
      ["logtriage", "docker", "patch"].contains(where: line.hasPrefix)
    }
    #expect(commands.first == "logtriage edit <<'PLAN'")
  }

  @Test(arguments: [("a.conf", true), ("c.conf", false)])
  func aPlanFitsOnlyTheSameChanges(path: String, fits: Bool) throws {
    var written = remedy
    written.files[0].path = path
    #expect((ScriptPlan(written).remedy(in: try diagnosis(), folder: "/") != nil) == fits)
  }

  @Test(arguments: [[], ["db stops."]]) func aScriptAsksWhatApplyAsks(texts: [String]) throws {
    var local = remedy
    for text in texts { local.effect.add(.init(text)) }
    #expect(try ScriptPlan.questions(about: local, in: diagnosis()) == texts)
  }

  @Test(arguments: [true, false]) func anObstacleStopsAScript(isAccepted: Bool) throws {
    var (local, diagnosis) = (remedy, try diagnosis())
    local.obstacles = [Remedy.Obstacle(.unsavedData, service: "app", "app has data.")]
    diagnosis.accepted = isAccepted ? [.unsavedData] : []
    #expect(((try? ScriptPlan.questions(about: local, in: diagnosis)) != nil) == isAccepted)
  }
}
