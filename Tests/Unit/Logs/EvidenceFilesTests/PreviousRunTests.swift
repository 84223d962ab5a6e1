import EvidenceFiles
import Testing

/// The log of an earlier run is the oldest part of its service's log.
struct PreviousRunTests {
  private func groups(_ paths: [String]) -> [[String]] {
    RotatedSet.groups(of: paths.sorted().map { EvidenceEntry(path: $0, bytes: []) })
      .map { $0.map(\.path) }
  }

  @Test(arguments: [
    ["web.previous.log", "web.log"], ["a/web-previous.log", "a/web.log"],
    ["web_previous.txt", "web.txt"], ["web.previous.log.gz", "web.log.gz"],
    ["web.log.previous", "web.log"], ["web.previous.log", "web.log.1", "web.log"],
  ])
  func itComesFirst(_ paths: [String]) {
    #expect(groups(paths) == [paths])
  }

  @Test(arguments: [
    ["api-previous.log", "web.log"], ["a/web.previous.log", "b/web.log"],
    ["web-previous-orders.log", "web-orders.log"], ["web-previous/a.log", "web/a.log"],
  ])
  func otherLogsStayApart(_ paths: [String]) {
    #expect(groups(paths).count == 2)
  }
}
