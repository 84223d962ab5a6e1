import Foundation
import TestSupport
import Testing

/// A recorded day, in the order in which `docker compose logs --follow` delivers it.
struct RecordedPipeTests {
  @Test(arguments: ["links-1", "links-2", "shop-1", "shop-2", "shop-3"])
  func aPipeAgreesWithAReportAtEachMoment(day: String) throws {
    let folder = try TemporaryFolder()
    let recording = Repository.recorded.appending(path: "nights/\(day)/compose.log.gz").path
    try #require(
      folder.shell("gunzip -c '\(recording)' | LC_ALL=C sort -s -b -k3,3 > day.log") == 0)
    let log = try String(contentsOfFile: folder.path + "/day.log", encoding: .utf8)
    try #require(log.count > 10_000)
    try PipeAndReport.expectAgreement(on: log, every: 200)
  }
}
