import LogStream
import Testing

/// Logs of programs that write for a terminal, and logs with holes.
struct TerminalOutputTests {
  private func texts(_ log: String) -> [String] { records(log).map(\.text) }

  @Test(arguments: [
    "\u{1B}[?1h\u{1B}=ERROR no route", "\u{1B}7\u{1B}(B\u{0F}ERROR no route\u{1B}8",
    "\u{1B}]0;title\u{07}ERROR no route", "\u{1B}Pq#0\u{1B}\\ERROR no route",
    "\u{9B}31mERROR\u{9B}0m no route", "ERROR no routx\u{08}e\u{07}",
  ])
  func terminalCodesOfAnyFormAreRemoved(line: String) {
    #expect(texts(line + "\n") == ["ERROR no route"])
  }

  @Test func aTitleWithoutAnEndTakesNoMessageAlong() {
    #expect(texts("\u{1B}]ERROR no route\n") == ["ERROR no route"])
  }

  @Test(arguments: [
    (#"\u001b[31merror\u001b[39m"#, Level.error), (#"\u001b[32minfo\u001b[39m"#, .info),
  ])
  func aColouredFieldIsRead(value: String, level: Level) {
    let found = records(#"{"level":"\#(value)","msg":"\u001b[1mno route\u001b[22m"}"#)
    #expect(found.map(\.level) == [level] && found.map(\.message) == ["no route"])
  }

  @Test(arguments: [
    ("\rcopy 10%\rcopy 20%\rcopy 30%", ["copy 30%"]),
    ("copy 1 of 9\rcopy 2 of 9", ["copy 2 of 9"]),
    ("copy 10%\u{1B}[2K\u{1B}[1Gcopy 20%", ["copy 20%"]),
    ("\rcopy 10%\rcopy 20%ERROR: no room", ["copy 20%", "ERROR: no room"]),
    ("\r1/9 [00:01, 2it/s]\r2/9 [00:02, 2it/s]Killed", ["2/9 [00:02, 2it/s]", "Killed"]),
    ("\rcopy 10%\rERROR: no room\rcopy 20%", ["copy 10%", "ERROR: no room", "copy 20%"]),
    ("\rKeyError: 'sum'", ["KeyError: 'sum'"]),
  ])
  func progressLeavesItsLastFrameAndEveryError(line: String, expected: [String]) {
    #expect(texts("INFO start\n\(line)\n").dropFirst() == expected[...])
  }

  @Test(arguments: ["env: can't execute 'bash\r': No such file", "run.sh: 2: \r: not found"])
  func aCarriageReturnInAMessageStays(line: String) {
    #expect(texts(line + "\n") == [line])
  }

  @Test(arguments: [1000, 1 << 18])
  func anErrorBehindMegabytesOfProgressIsRead(chunk: Int) {
    let frame = "\rcopy 10%" + String(repeating: " ", count: 4000)
    let log = String(repeating: frame, count: 300) + "\rERROR: no room\n"
    #expect(records(log, chunk: chunk).last?.text == "ERROR: no room")
  }

  @Test(arguments: [100, 2 << 20])
  func linesAroundAHoleKeepTheirContainers(length: Int) {
    let hole = String(repeating: "\0", count: length)
    let log = "\(hole)web-1  | one\nweb-1  | two\n\(hole)db-1  | three\n"
    let (found, statistics) = records(Array(log.utf8))
    #expect(found.sorted { $0.line < $1.line }.map(\.container) == ["web-1", "web-1", "db-1"])
    #expect(statistics.nulBytes > length)
  }

  @Test(arguments: [(16, ["INFO ha", "ERROR no"]), (1, ["INFO ha\0ERROR no"])])
  func onlyARunOfNULsEndsALine(length: Int, expected: [String]) {
    #expect(texts("INFO ha\(String(repeating: "\0", count: length))ERROR no\n") == expected)
  }
}
