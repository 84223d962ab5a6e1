import TestSupport
import Testing

@testable import Docker
@testable import Live

struct HostProcessesTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  @Test func theWorkersAreTheProcessesWithoutChildren() throws {
    for (pid, uid, children) in [(1, 0, "2 3 "), (2, 33, ""), (3, 33, ""), (4, 5, "")] {
      try folder.write("\(pid)/task/\(pid)/children", children)
      try folder.write("\(pid)/status", "Uid:\t\(uid)\t\(uid)\nGid:\t\(uid)\t\(uid)\n")
    }
    let processes = HostProcesses(main: folder.path + "/1", proc: folder.path)
    #expect(processes?.workers == [ProcessUser(uid: 33, gid: 33)])
  }

  @Test(arguments: [("0::/box", "box"), ("2:cpu,cpuacct:/box\n0::/", "cpu,cpuacct/box")])
  func throttlingIsReadInBothVersions(group: String, path: String) throws {
    try folder.write("1/cgroup", group)
    try folder.write(path + "/cpu.stat", "nr_periods 9\nnr_throttled 7\n")
    #expect(ControlGroup(of: folder.path + "/1", root: folder.path).periods?.throttled == 7)
  }

  @Test func theChildrenOfEveryThreadAreSeen() throws {
    try folder.write("1/task/1/children", "")
    try folder.write("1/task/5/children", "2 ")
    try folder.write("1/stat", "1 (app) S 0")
    try folder.write("2/stat", "2 (convert) Z 1")
    #expect(HostProcesses(main: folder.path + "/1", proc: folder.path)?.states?.zombies == 1)
  }

  @Test(arguments: [("ln -s /a 1/fd/0", nil), ("touch 1/fd/0", true)] as [(String, Bool?)])
  func descriptorsThatLeadNowhereAreUnknown(command: String, isIncomplete: Bool?) throws {
    try folder.write("1/task/1/children", "")
    try folder.write("1/limits", "Max open files 10 10 files")
    try folder.shell("mkdir 1/fd && " + command)
    let files = HostProcesses(main: folder.path + "/1", proc: folder.path)?.files
    #expect(files?.use == LimitUse(used: 1, limit: 10))
    #expect(files?.isIncomplete == isIncomplete)
  }

  @Test(arguments: [
    ("a.conf//deleted", "old", true), ("a.conf~", "old", true), ("a.conf", "old", false),
    ("a.conf//deleted", "new", false),
  ])
  func aMountKeepsAFileThatWasReplaced(mounted: String, text: String, isReplaced: Bool) throws {
    try folder.write("a.conf", "new")
    try folder.write("1/root/etc/a.conf", text)
    try folder.write("1/mountinfo", "9 8 254:0 /srv/\(mounted) /etc/a.conf ro - ext4 /dev/vda rw")
    let mount = ContainerMount(
      type: "bind", source: folder.path + "/a.conf", destination: "/etc/a.conf", isWritable: false)
    #expect((MountTable(of: folder.path + "/1").timeOfReplacement(of: mount) != nil) == isReplaced)
  }

  @Test func aKernelThatListsNoChildrenShowsNoWorkers() {
    #expect(HostProcesses(main: folder.path + "/1", proc: folder.path) == nil)
  }

  @Test(arguments: [
    ("0::/box", "box/memory.current", "box/memory.stat", ""),
    ("4:memory:/box\n0::/", "memory/box/memory.usage_in_bytes", "memory/box/memory.stat", "total_"),
  ])
  func theFileCacheIsNotCountedAsUsed(group: String, usage: String, stat: String, prefix: String)
    throws
  {
    try folder.write("1/cgroup", group)
    try folder.write(usage, "1000\n")
    try folder.write(stat, "\(prefix)inactive_file 500\n\(prefix)active_file 200\n")
    let use = ControlGroup(of: folder.path + "/1", root: folder.path).memory(limit: 1000)
    #expect(use == LimitUse(used: 300, limit: 1000))
  }
}
