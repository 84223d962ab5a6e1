import Testing

@testable import Platform

struct ProcessTests {
  private let batch = ProcessBatch(environment: ["PATH": "/usr/bin:/bin"])
  /// More than a pipe holds.
  private let large = [UInt8](repeating: 0x61, count: 3 << 20)

  @Test func inputOfAnySizeArrives() {
    let result = batch.run(.init(["cat"], input: .bytes(large), maxOutputBytes: .max))
    #expect(result.end == .exited(0))
    #expect(result.output.count == large.count)
  }

  @Test func aProgramThatIgnoresItsInputRaisesNoSignal() {
    let job = ProcessBatch.Job(
      ["sh", "-c", "exec <&-; sleep 0.1; exit 3"], input: .bytes(large), maxOutputBytes: 1)
    #expect(batch.run(job).end == .exited(3))
  }

  @Test func aProgramThatEndsAfterItsOutputIsNotKilled() {
    let job = ProcessBatch.Job(["sh", "-c", "exec >&-; sleep 0.3; exit 3"], maxOutputBytes: 1)
    #expect(batch.run(job).end == .exited(3))
  }

  @Test func errorsAreKeptApartFromOutputAndAttachment() {
    let job = ProcessBatch.Job(
      ["sh", "-c", "cat /dev/fd/3; printf e >&2"], errors: .kept, attachment: [0x61],
      maxOutputBytes: 9)
    let result = batch.run(job)
    #expect(result.output == [0x61])
    #expect(result.errors == [0x65])
  }

  @Test func eachJobHasItsOwnEnd() {
    let results = batch.run([
      .init(["/no/such/program"], maxOutputBytes: 1), .init(["yes"], maxOutputBytes: 1),
      .init(["sleep", "600"], timeout: 0.01, maxOutputBytes: 1),
      .init(["sh", "-c", "kill -9 $$"], maxOutputBytes: 1),
    ])
    #expect(results.map(\.end) == [.notStarted, .tooLong, .timedOut, .exited(137)])
  }

  @Test(arguments: ["", "a"]) func aPipeIsEmptyOnlyWithoutAnyByte(text: String) throws {
    let child = try ChildProcess(["printf", text], environment: [:])
    #expect(withExtendedLifetime(child) { child.output.waitAndCheckEmpty() } == text.isEmpty)
  }

  /// macOS always waits this way.
  @Test func selectReturnsOnlyWhatIsReady() throws {
    let silent = try ChildProcess(["sleep", "600"], environment: [:])
    let null = try FileDescriptor(reading: "/dev/null")
    let ready = Poller.waitWithSelect([silent.output, null], [], milliseconds: 60_000)
    #expect(ready == (max(silent.output.number, null.number) < 1024 ? [null] : nil))
    silent.end()
  }
}
