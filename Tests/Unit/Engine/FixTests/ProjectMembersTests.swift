@testable import Intake
@testable import WeaviateTriage
@testable import Analysis
import ComposeFile
@testable import Collecting
import Foundation
import TestSupport
import Testing

struct ProjectMembersTests {
  private static func members(_ volume: String, _ files: [String: String], more: String = "") throws
    -> [SupportBundle.Member]
  {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try folder.write(
      "compose.yaml", "services: {app: {image: app, volumes: ['\(volume)']\(more)}}\n")
    for (path, text) in files { try folder.write(path, text) }
    let url = folder.url
    var evidence = StackEvidence()
    evidence.readFile = { (try? Data(contentsOf: url.appending(path: $0))).map(Array.init) }
    evidence.writtenProject = ComposeProject(readFile: evidence.readFile)
    return ProjectMembers.all(of: evidence, folder: url.appending(path: "").path(), logs: [])
      .filter { $0.name != "compose.yaml" }
  }

  @Test func onlyTheConfigurationOfAMountedFolderIsSaved() throws {
    let large = String(repeating: "#", count: 300_000)
    let files = ["c/a.conf": "a", "c/app.py": "a", "c/large.conf": large, "d/b.conf": "a"]
    #expect(try Self.members("./c:/srv/app", files).map(\.name) == ["c/a.conf"])
    #expect(
      try Self.members("./c:/etc/app", files).map(\.name).sorted() == ["c/a.conf", "c/app.py"])
  }

  @Test(arguments: [(", env_file: app.env", ["app.env"]), ("", [])])
  func anEnvFileIsSavedIfAServiceReadsIt(setting: String, saved: [String]) throws {
    #expect(try Self.members("data:/d", ["app.env": "A=1"], more: setting).map(\.name) == saved)
  }

  @Test(arguments: [("/run/secrets", true), ("/root/.kube", true), ("/etc/app", false)])
  func aFileInAFolderOfSecretsIsHiddenAsAWhole(target: String, isSecret: Bool) throws {
    #expect(try Self.members("./c:\(target)", ["c/a.conf": "a"]).map(\.isSecret) == [isSecret])
  }

  @Test(arguments: [([:], ["config/a.conf"]), (["configs/data": "a"], ["configs/data"])])
  func theFolderThatWasMeantIsSavedOnlyForAnEmptySource(own: [String: String], saved: [String])
    throws
  {
    let files = own.merging(["config/a.conf": "a"]) { $1 }
    #expect(try Self.members("./configs:/etc/app", files).map(\.name) == saved)
  }
}
