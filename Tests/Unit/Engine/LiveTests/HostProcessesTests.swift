import Docker
import TestSupport
import Testing

@testable import Live

@Suite struct HostProcessesTests {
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

  @Test(arguments: [
    ("futex_wait", "0x0", true), ("futex_wait", "0x7ffd10", false), ("ep_poll", "0x0", false),
  ])
  func onlyALockWithoutTimeoutIsADeadlock(function: String, timeout: String, isStuck: Bool) throws {
    try folder.write("1/task/1/children", "")
    try folder.write("1/task/1/wchan", function)
    try folder.write("1/task/1/syscall", "202 0x55d0 0x189 0x0 \(timeout) 0x0")
    #expect(HostProcesses(main: folder.path + "/1", proc: folder.path)?.waitsForLock == isStuck)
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
