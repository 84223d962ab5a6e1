@testable import Docker
import TestSupport
import Testing

/// Reading what the kernel and `df` print.
struct CheckParsingTests {
  private static let table = """
      sl  local_address rem_address   st tx_queue rx_queue
       0: 0B00007F:9C41 00000000:0000 0A 00000000:00000000
       1: 0100007F:0BB8 00000000:0000 0A 00000000:00000000
       2: 020012AC:1538 030012AC:D2F0 01 00000000:00000000
       3: 020012AC:1F90 00000000:0000 0A 00000000:00000000
       0: 00000000000000000000000000000000:0050 00000000000000000000000000000000:0000 0A 0
       1: 00000000000000000000000001000000:0051 00000000000000000000000000000000:0000 0A 0
       2: 0000000000000000FFFF00000100007F:0052 00000000000000000000000000000000:0000 0A 0
    """

  @Test func listenersLeaveOutConnectionsAndTheResolver() {
    let sockets = ListeningSocket.list(procNetTCP: Self.table) ?? []
    #expect(sockets.map(\.port) == [80, 81, 82, 3000, 8080])
    #expect(sockets.map(\.scope) == [.all, .loopback, .loopback, .loopback, .single])
  }

  @Test func anErrorMessageIsNoEmptyTable() {
    #expect(ListeningSocket.list(procNetTCP: "exec: \"cat\": executable file not found") == nil)
  }

  @Test(arguments: 0..<20)
  func damagedTablesGiveOnlyValidPorts(seed: Int) {
    var random = SeededGenerator(seed: seed)
    var bytes = Array(Self.table.utf8)
    for _ in 0..<12 { bytes[random.below(bytes.count)] = UInt8(random.below(256)) }
    let sockets = ListeningSocket.list(procNetTCP: String(decoding: bytes, as: UTF8.self)) ?? []
    #expect(sockets.allSatisfy { (0...65_535).contains($0.port) })
  }

  @Test(
    arguments: [
      ("app", ProcessUser(uid: 1000, gid: 100, otherGroups: [50])),
      ("app:staff", ProcessUser(uid: 1000, gid: 50)), ("7", ProcessUser(uid: 7, gid: 0)),
      ("7:8", ProcessUser(uid: 7, gid: 8)), ("nobody", nil), ("7:wheel", nil),
    ] as [(String, ProcessUser?)])
  func aUserSettingIsResolved(setting: String, user: ProcessUser?) {
    #expect(
      ProcessUser(
        setting: setting, passwd: "app:x:1000:100::/:/bin/sh\n", group: "staff:x:50:a,app\n")
        == user)
  }

  @Test func theEffectiveIDsCount() {
    let status = "Name:\tx\nUid:\t0\t33\t0\t33\nGid:\t0\t34\t0\t34\nGroups:\t5 6 \n"
    #expect(ProcessUser(procStatus: status) == ProcessUser(uid: 33, gid: 34, otherGroups: [5, 6]))
    #expect(ProcessUser(procStatus: "Name:\tx\n") == nil)
  }

  @Test func dfRowsAreReadByMountPoint() {
    let text = """
      Filesystem 1024-blocks Used Available Capacity Mounted on
      tmpfs 64 60 4 94% /my data
      huge 99999999999999999 0 1 0% /huge
      """
    #expect(
      DiskSpace.list(df: text) == ["/my data": DiskSpace(totalBytes: 65_536, freeBytes: 4096)])
  }
}
