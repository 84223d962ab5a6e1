import Live
import Testing

struct TransferTests {
  @Test(arguments: [0, 3])
  func aProgramThatClosesItsOutputEarlyEndsWithItsOwnStatus(status: Int) {
    let program = DockerProgram(environment: ["LOGTRIAGE_DOCKER": "/bin/sh"])
    let result: Void? = try? program.transfer(
      ["-c", "exec >&-; sleep 0.5; exit \(status)"], environment: ["PATH": "/bin:/usr/bin"],
      input: nil, joinsErrors: false
    ) { _ in }
    #expect((result != nil) == (status == 0))
  }
}
