import ComposeChecks
import ComposeFile
import Diagnosis
import Docker
import Findings
import Remedies
import StackModel
import Testing

struct VolumeEditTests {
  private static func remedy(mounting volumes: String, files: [String], missing: String) -> Remedy {
    var stack = PlannedStack(
      "app: {image: app, volumes: [\(volumes)]}",
      files: Dictionary(uniqueKeysWithValues: files.map { ($0, "a\n") }))
    stack.found("app/file-missing", "app", ["path": [missing]])
    return stack.remedy(.fileMissing, of: "app")
  }

  @Test(arguments: [
    ("./stie.conf", "site.conf", "./site.conf"), ("./site.yml", "site.yaml", "./site.yaml"),
    ("./site.conf", "proxy/site.conf", "./proxy/site.conf"),
    ("./configs", "config/a.conf", "./config"),
  ])
  func aSourceWithoutFilesBecomesThePathThatWasMeant(wrong: String, file: String, right: String) {
    let remedy = Self.remedy(mounting: "'\(wrong):/etc/app'", files: [file], missing: "/etc/app")
    #expect(remedy.after.contains("'\(right):/etc/app'") && remedy.isAutomatic)
  }

  @Test(arguments: [
    ("'./configs:/etc/app'", ["configs/a.conf", "config/a.conf"]),
    ("'./configs:/etc/app', './config:/b'", ["config/a.conf"]),
    ("'./configs:/other'", ["config/a.conf"]), ("'./node1.conf:/etc/app'", ["node2.conf"]),
    ("'./a.conf:/etc/app'", ["dev/a.conf", "prod/a.conf"]),
  ])
  func aSourceStaysWhereTheRightOneIsInDoubt(volumes: String, files: [String]) {
    #expect(Self.remedy(mounting: volumes, files: files, missing: "/etc/app").edits.isEmpty)
  }

  @Test(arguments: [("/etc/confg", true), ("/etc/other", false)])
  func onlyAMisspeltTargetIsCorrected(target: String, isEdited: Bool) {
    let remedy = Self.remedy(
      mounting: "'./c:\(target)'", files: ["c/a.conf"], missing: "/etc/config/a.conf")
    #expect(remedy.after.contains("./c:/etc/config'") == isEdited)
  }

  private static func full(_ options: String, mount: String = "/data") -> Remedy {
    var stack = PlannedStack("store:\n  image: store\n  volumes:\n    - objects:/data")
    stack.files["compose.yaml"]? += "volumes:\n  objects:\n    driver_opts: {\(options)}\n"
    stack.containers = [ContainerInspection(service: "store")]
    stack.containers[0].mount(volume: "shop_objects", at: "/data")
    stack.found("check/disk-full", "store", ["mount": [mount]])
    return stack.remedy(.diskFull, of: "store")
  }

  @Test func aFullTmpfsIsCopiedToDiskByHandBeforeItsContainerEnds() throws {
    let remedy = Self.full("type: tmpfs, o: size=64m")
    let command = try #require(remedy.commands.first)
    #expect(remedy.after.contains("- objects-disk:/data") && remedy.after.contains("size=64m"))
    #expect(command.contains("diff -r /old \"$1\"' sh /data </dev/null &&\ndocker compose"))
    #expect(remedy.commands.count == 1 && !remedy.isAutomatic)
  }

  @Test(arguments: [("type: nfs", "/data"), ("type: tmpfs", "/")])
  func anotherFullDiskMovesNothing(options: String, mount: String) {
    #expect(Self.full(options, mount: mount).edits.isEmpty)
  }

  @Test(arguments: [("/data", true), ("/tmp/work", false)])
  func anUnknownProgramMayKeepDataOnATmpfsVolume(target: String, isData: Bool) throws {
    let text = """
      services: {store: {image: store, volumes: ['kept:\(target)']}}
      volumes: {kept: {driver_opts: {type: tmpfs}}}
      """
    let project = ComposeProject(files: ["a.yaml"]) { $0 == "a.yaml" ? Array(text.utf8) : nil }
    #expect(project.keepsDataInMemory(try #require(project.services.first)) == isData)
  }
}
