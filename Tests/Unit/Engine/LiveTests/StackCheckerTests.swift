@testable import Docker
import Findings
import Foundation
import TestSupport
import Testing

@testable import Live

/// The checks against a stand-in for `docker` whose containers have the files of a folder.
struct StackCheckerTests {
  private let folder: TemporaryFolder
  private var container = ContainerInspection()

  init() throws {
    folder = try TemporaryFolder()
    try folder.write("root/etc/passwd", "app:x:1000:100::/:/bin/sh\n")
    try folder.write("root/data/file", "x")
    try folder.write("root/run.sh", "#!/bin/sh\r\nexit\r\n")
    try folder.write(
      "docker",
      """
      #!/bin/sh
      cd "$(dirname "$0")"
      case "$2" in slow*) exec sleep 600 ;; esac
      case "$1 $3" in
        "cp -") path=root${2#*:}
          [ -e "$path" ] || { echo "Error: No such container:path: $2" >&2; exit 1; }
          chmod 750 "$path"
          case $(tar --version) in *GNU*) ids='--owner=7 --group=8' ;; *) ids='--uid 7 --gid 8' ;; esac
          COPYFILE_DISABLE=1 tar $ids -cf - "$path" ;;
        "exec cat") printf 'sl local_address rem_address st\\n0: 00000000:0050 00000000:0000 0A 0\\n' ;;
      esac
      """)
    try Executable.make(folder.path + "/docker")
    (container.id, container.name) = ("abc", "api")
    container.state.isRunning = true
    container.mounts = [
      ContainerMount(type: "volume", source: "/v", destination: "/data", isWritable: true)
    ]
  }

  private func check(allowsExec: Bool = false, seconds: Double = 300) -> ContainerCheck? {
    let program = DockerProgram(environment: [
      "LOGTRIAGE_DOCKER": folder.path + "/docker",
      "PATH": ProcessInfo.processInfo.environment["PATH"] ?? "",
    ])
    return StackChecker(program, allowsExec: allowsExec, seconds: seconds)
      .check([container], now: Timestamp(nanoseconds: 0)).first
  }

  @Test(arguments: [true, false])
  func programsRunInContainersOnlyWithExec(allowsExec: Bool) {
    #expect(check(allowsExec: allowsExec)?.listeners?.map(\.port) == (allowsExec ? [80] : nil))
  }

  @Test(arguments: [true, false])
  mutating func theArchiveShowsAnEmptyFolder(isEmpty: Bool) throws {
    container.user = "app"
    if isEmpty { try FileManager.default.removeItem(atPath: folder.path + "/root/data/file") }
    #expect(check()?.paths["/data"]?.entries == (isEmpty ? [] : nil))
  }

  @Test mutating func theArchiveGivesOwnerAndUser() {
    container.user = "app"
    let result = check()
    #expect(result?.user == ProcessUser(uid: 1000, gid: 100))
    #expect(
      result?.paths["/data"]?.status == FileStatus(isFolder: true, uid: 7, gid: 8, mode: 0o750))
  }

  @Test(
    arguments: [("/run.sh", true, true), ("/data/file", true, false), ("/gone", false, nil)]
      as [(String, Bool, Bool?)])
  mutating func theEntrypointOfAFailedContainerIsRead(path: String, exists: Bool, isCRLF: Bool?) {
    (container.state.isRunning, container.state.exitCode, container.entrypoint) = (false, 1, [path])
    let file = check()?.paths[path]
    #expect(file?.exists == exists)
    #expect(file?.hasCRLFShebang == isCRLF)
  }

  @Test mutating func anEngineThatHangsObservesNothing() {
    container.id = "slow"
    #expect(check(allowsExec: true, seconds: 0.1) == ContainerCheck(container: "api"))
  }

  @Test(arguments: [("0123456789abcdef", true), ("fedcba9876543210", false)])
  mutating func aPidCountsOnlyInTheContainersCgroup(id: String, isLocal: Bool) throws {
    try folder.write("proc/42/cgroup", "0::/system.slice/docker-0123456789abcdef.scope\n")
    (container.id, container.state.processID) = (id, 42)
    #expect((HostCheck([container], proc: folder.path + "/proc") != nil) == isLocal)
  }

  @Test(
    arguments: [("root", "/data", true), ("root", "/app", false), ("gone", "/app", nil)]
      as [(String, String, Bool?)])
  func layersShowWhatAMountCovers(layer: String, path: String, covers: Bool?) {
    #expect(HostCheck.hasFiles(at: path, in: [folder.path + "/" + layer]) == covers)
  }
}
