@testable import Fixing
import Testing

struct ExecProcessesTests {
  @Test(arguments: [
    ("30 9 python3 load.py", true), ("30 9 python3", true), ("30 10 python3 load.py", false),
    ("30 9 /bin/sh -c python3 check.py || exit 1", false), ("30 9 python3 check.py", false),
  ])
  func neitherAChildNorTheHealthCheckWasStartedByHand(row: String, isFound: Bool) {
    let found = ExecProcesses.all(
      in: "PID PPID COMMAND\n10 9 serve\n" + row, main: 10,
      healthCheck: ["CMD-SHELL", "python3 check.py || exit 1"])
    #expect(found.map(\.id) == (isFound ? [30] : []))
  }
}
