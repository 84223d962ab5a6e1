import Findings
import Foundation
@testable import Live
import LogStream
import Testing

/// Logs that are large, damaged, or mixed with the messages of the docker program.
struct LogReadingTests {
  private static let stamp = ScriptedEngine.stamp
  private static let damage = "Error grabbing logs: invalid character"

  private func read(
    _ engine: ScriptedEngine, driver: String = "json-file", limit: Int = 1 << 20,
    seconds: Double = 600
  ) -> (lines: [String], problem: String?) {
    defer { withExtendedLifetime(engine) {} }
    let part = LogTail.read(
      "a1", engine.program(), driver: driver, since: nil, limit: limit, seconds: seconds)
    let lines = String(decoding: part.bytes, as: UTF8.self).split(separator: "\n")
    return (lines.map { String($0.dropFirst(Self.stamp.count + 1)) }, part.problem)
  }

  @Test func `A warning of the program is no line of the log, one of the container is`() throws {
    let engine = try ScriptedEngine(
      "echo 'WARNING: Error parsing config file' >&2; echo '\(Self.stamp) WARNING: own' >&2")
    let log = read(engine)
    #expect(log.lines == ["WARNING: own"] && log.problem == nil)
    #expect(engine.invocations == ["logs --timestamps --tail 10000 a1"])
  }

  @Test(arguments: [(1 << 20, true), (1000, false)])
  func `A log is streamed as it is kept, unless it outgrows the limit`(limit: Int, isStreamed: Bool)
    throws
  {
    let engine = try ScriptedEngine("echo 'WARNING: config' >&2; seq -f '\(Self.stamp) %g' 9000")
    defer { withExtendedLifetime(engine) {} }
    var streamed: [UInt8]?
    let part = LogTail.read(
      "a1", engine.program(), driver: "local", since: nil, limit: limit, seconds: 600,
      stream: { streamed = try? $0.bytes(limit: 1 << 20) })
    #expect(part.isStreamed == isStreamed && (streamed == part.bytes) == isStreamed)
    #expect(String(decoding: part.bytes, as: UTF8.self).hasSuffix(" 9000\n"))
  }

  @Test(arguments: [(100_000, false), (1 << 20, true)])
  func `A log is read from its end, up to the limit`(limit: Int, isWhole: Bool)
    throws
  {
    let engine = try ScriptedEngine(
      """
      [ "$3" = --tail ] || { echo '\(Self.stamp) 1'; exec sleep 600; }
      seq -f '\(Self.stamp) %g' 19000 | tail -n "$4"
      """)
    let log = read(engine, limit: limit, seconds: 30)
    #expect(log.lines.last == "19000" && log.problem == nil)
    #expect(isWhole ? log.lines.count == 19000 : (2700..<2800).contains(log.lines.count))
  }

  @Test func `A longer tail that fails costs the old lines, not the newest`() throws {
    let engine = try ScriptedEngine(
      """
      [ "$4" = 10000 ] || { echo '\(Self.stamp) 1'; exit 1; }
      seq -f '\(Self.stamp) %g' 9001 19000
      """)
    let log = read(engine)
    #expect(log.lines.last == "19000" && log.problem?.hasPrefix("only its newest") == true)
  }

  @Test(arguments: [("json-file", ["before", "after"]), ("local", ["before"])])
  func `A damaged log is named, and read from its end only where that is safe`(
    driver: String, lines: [String]
  ) throws {
    let engine = try ScriptedEngine(
      """
      [ "$3" = --tail ] && [ "$4" -le 100 ] && { echo '\(Self.stamp) after'; exit; }
      echo '\(Self.stamp) before'; echo '\(Self.damage)'
      """)
    let log = read(engine, driver: driver)
    #expect(log.lines == lines)
    #expect(log.problem?.contains("damaged") == true)
  }

  @Test func `The newest lines of a slow log of the driver local are secured`() throws {
    let engine = try ScriptedEngine(
      """
      [ "$3" = --since ] && { echo '2026-01-02T04:00:00.000000000Z newest'; exit; }
      echo '\(Self.stamp) oldest'; exec sleep 600
      """)
    let log = read(engine, driver: "local", seconds: 6)
    #expect(log.lines == ["newest"] && log.problem?.hasPrefix("only its newest") == true)
  }

  @Test(arguments: [(true, 2), (false, 1)])
  func `A period is read again only if the log lacks older lines`(isCut: Bool, lines: Int) throws {
    let engine = try ScriptedEngine("echo '2026-01-02T01:00:00.000000000Z earlier'")
    defer { withExtendedLifetime(engine) {} }
    var part = LogTail.Part(bytes: Array("\(Self.stamp) later\n".utf8))
    part.total = isCut ? 1000 : part.bytes.count
    LogTail.extend(
      &part, since: nil, until: nil, of: "a1", engine.program(), limit: 1000, seconds: 600)
    #expect(part.bytes.count { $0 == 0x0A } == lines)
  }

  @Test func `A slow log of the driver local is never read with --tail`() throws {
    let engine = try ScriptedEngine("echo '\(Self.stamp) 1'; exec sleep 600")
    #expect(read(engine, driver: "local", seconds: 1).problem?.contains("newest") == true)
    #expect(!engine.invocations.contains { $0.contains("--tail") })
  }

  @Test(arguments: [
    ("json-file", 2, ["--follow --tail 2 a1"]), ("local", 0, ["--follow --tail 0 a1"]),
    ("local", 2, ["a1", "--follow --since 2026-01-02T03:04:08Z a1"]),
    ("fluentd", 8, ["a1", "--follow --since 2026-01-02T03:04:02Z a1"]),
    ("local", 9, ["a1", "--follow a1"]), ("", 9, ["a1", "--follow a1"]),
  ])
  func `A watch asks for --tail only where that is safe`(
    driver: String, tail: Int, expected: [String]
  ) throws {
    let engine = try ScriptedEngine(
      """
      case "$*" in
        ps*) echo '{"ID":"a1","Names":"app","State":"running"}' ;;
        inspect*) echo '[{"Id":"a1","State":{"Status":"running"},'
          echo '"HostConfig":{"LogConfig":{"Type":"\(driver)"}}}]' ;;
        events*) exec sleep 600 ;;
        *--follow*) echo '\(Self.stamp) followed' ;;
        *) seq -f '2026-01-02T03:04:0%g.000000000Z searched' 9 ;;
      esac
      """)
    let follower = StackFollower(
      program: engine.program(), choice: ContainerChoice(), names: [], tail: tail, since: nil)
    defer { follower.stop() }
    _ = try follower.start()
    var text = ""
    for _ in 0..<1200 where follower.active > 0 {
      _ = follower.poll(50) { event in
        if case .lines(_, let bytes) = event { text += String(decoding: bytes, as: UTF8.self) }
      }
    }
    #expect(text == "\(Self.stamp) followed\n")
    #expect(
      engine.invocations.filter { $0.hasPrefix("logs") }
        == expected.map { "logs --timestamps " + $0 })
  }

  /// Follows one container until the line "after", or its log has ended for good.
  private func follow(ending: String) throws -> (
    text: String, breaks: [Bool], invocations: [String]
  ) {
    let engine = try ScriptedEngine(
      """
      case "$*" in
        ps*) echo '{"ID":"a1","Names":"app","State":"running"}' ;;
        events*) exec sleep 600 ;;
        *--since*) echo '\(Self.stamp) after'; exec sleep 600 ;;
        *) echo '\(Self.stamp) before'; \(ending) ;;
      esac
      """)
    let follower = StackFollower(
      program: engine.program(), choice: ContainerChoice(), names: [], tail: nil, since: nil)
    defer { follower.stop() }
    _ = try follower.start()
    var (text, breaks) = ("", [Bool]())
    for _ in 0..<1200 where !text.contains("after") && (follower.active > 0 || !breaks.isEmpty) {
      _ = follower.poll(50) { event in
        if case .lines(_, let bytes) = event { text += String(decoding: bytes, as: UTF8.self) }
        if case .logBroken(_, _, let losesLines) = event { breaks.append(losesLines) }
      }
    }
    return (text.replacing(Self.stamp + " ", with: ""), breaks, engine.invocations)
  }

  @Test(arguments: [
    "echo 'error from daemon in stream: \(damage)' >&2; exit 1", "echo '\(damage)'",
  ])
  func `A followed log goes on behind damage, and the loss is reported`(ending: String) throws {
    let log = try follow(ending: ending)
    #expect(log.text == "before\nafter\n" && log.breaks == [true])
    #expect(log.invocations.last?.contains("--tail 0") == true)
  }

  @Test func `A followed log whose connection breaks resumes where it was`() throws {
    let log = try follow(ending: "echo 'read: connection reset by peer' >&2; exit 1")
    #expect(log.text == "before\nafter\n" && log.breaks == [false])
    #expect(log.invocations.last?.contains("--tail") == false)
  }

  @Test(arguments: ["exit 0", "echo 'Error response from daemon: No such container' >&2; exit 1"])
  func `A log that has ended is not followed again`(ending: String) throws {
    let log = try follow(ending: ending)
    #expect(log.text == "before\n" && log.breaks.isEmpty)
  }
}

extension StackFollower {
  fileprivate var active: Int { followers.values.count { $0.child != nil } }
}
