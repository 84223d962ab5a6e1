import Findings
import TestSupport
import Testing

@testable import Collecting
@testable import Docker

struct OwnLoginsTests {
  private let folder: TemporaryFolder
  private let logins: OwnLogins
  private var container = ContainerInspection()

  private static let start = 1_800_000_000
  private static let message = "FATAL:  password authentication failed for user \"postgres\""

  private static func time(_ second: Int) -> Timestamp {
    Timestamp(nanoseconds: Int64(start + second) * 1_000_000_000)
  }

  init() throws {
    folder = try TemporaryFolder()
    logins = OwnLogins(["XDG_STATE_HOME": folder.path])
    container.id = "abc"
    container.state.started = Self.time(0)
    logins.record(
      RefusedLogin(second: UInt32(Self.start + 60), message: Self.message), by: container)
  }

  /// The lines that are left as they are.
  private func kept(_ lines: [(second: Int, text: String)], of id: String = "abc") -> [String] {
    let log = Array(lines.map { "\(Self.time($0.second)) \($0.text)\n" }.joined().utf8)
    let text = String(decoding: logins.removed(from: log, of: id) ?? log, as: UTF8.self)
    return text.split(separator: "\n").filter { !$0.contains("logtriage") }
      .map { String($0.drop { $0 != " " }.dropFirst()) }
  }

  @Test(arguments: [(0, true), (500, false)])
  mutating func aRefusalHoldsForItsRun(started: Int, holds: Bool) {
    container.state.started = Self.time(started)
    #expect(logins.wasRefused(by: container) == holds)
  }

  @Test func itsLineGoesWithItsDetails() {
    let lines = [Self.message, "DETAIL:  No such role.", "\tConnection matched", "LOG:  next"]
    #expect(kept(lines.map { (60, $0) }) == ["LOG:  next"])
  }

  @Test func theRefusalsOfClientsStay() {
    let other = Self.message.replacing("postgres", with: "shop")
    let lines = [(30, Self.message), (60, other), (60, Self.message), (61, Self.message)]
    #expect(kept(lines) == [Self.message, other, Self.message])
  }

  @Test func anotherContainersLogStays() {
    #expect(kept([(60, Self.message)], of: "def") == [Self.message])
  }
}
