import Redaction
import Testing

@testable import Diagnosis
@testable import Docker
@testable import Findings
@testable import Fixing

/// A start is not waited for beside a service that keeps crashing for a reason of its own.
struct CrashLoopsTests {
  /// The looping services after each look at `db`, while `web` depends on something and is starting.
  private func looping(restarts: [Int], webNeeds: String, opening: Set<String> = ["web"]) throws
    -> [Set<String>]
  {
    var assessment = Assessment(judgement: Judgement(.faulty, ""))
    assessment.services = [ServiceStatus(name: "db", state: .failing, reason: "")]
    var loops = CrashLoops()
    return try restarts.map { count in
      let json = """
        [{"Id": "a", "Name": "/db", "RestartCount": \(count), "State": {"Status": "restarting"},
          "Config": {"Labels": {"com.docker.compose.service": "db"}}},
         {"Id": "b", "Name": "/web", "State": {"Status": "running"},
          "Config": {"Labels": {"com.docker.compose.service": "web",
            "com.docker.compose.depends_on": "\(webNeeds):service_started:false"}}}]
        """
      var now = FixDiagnosis(assessment: assessment, shown: assessment, redactor: Redactor())
      now.containers = try ContainerInspection.list(json: Array(json.utf8))
      return loops.observe(["db", "web"], in: now, opening: opening)
    }
  }

  @Test func aServerThatKeepsCrashingIsNotExcusedByItsStartingClient() throws {
    #expect(try looping(restarts: [4, 6, 7], webNeeds: "db") == [[], [], ["db"]])
  }

  @Test func aServiceMayCrashWhileOneThatItMayNeedIsStarting() throws {
    #expect(try looping(restarts: [4, 9], webNeeds: "cache") == [[], []])
  }

  @Test func aServiceThatCrashesDuringEachStartIsNotStarting() throws {
    #expect(try looping(restarts: [0, 3], webNeeds: "cache", opening: ["db"]) == [[], ["db"]])
  }
}
