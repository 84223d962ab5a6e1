import Foundation
import Testing

@testable import Live

/// A program of the user's that is told of findings.
@Suite struct AnnouncerTests {
  /// A program that writes what it reads and its arguments into a file beside it.
  private static func program(_ body: String) throws -> (folder: URL, path: String) {
    let folder = FileManager.default.temporaryDirectory.appending(path: "announcer-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    let path = folder.appending(path: "tell").path()
    try Data("#!/bin/sh\ncd \"$(dirname \"$0\")\"\n\(body)\n".utf8).write(to: URL(filePath: path))
    try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: path)
    // Another test may just be starting a program, and holds the new file open: it cannot be run then,
    // only read.
    return (folder, "/bin/sh \(path)")
  }

  private static let environment = ["PATH": "/usr/bin:/bin"]

  @Test func theProgramReadsEachTextOnItsInput() throws {
    let (folder, path) = try Self.program("cat >> told")
    defer { try? FileManager.default.removeItem(at: folder) }
    let notifications = NotificationRunner(path, environment: Self.environment)
    for number in 1...6 { notifications.announce("text \(number)") }
    notifications.finish()
    let told = try String(contentsOf: folder.appending(path: "told"), encoding: .utf8)
    #expect(Set(told.split(separator: "\n")) == Set((1...6).map { Substring("text \($0)") }))
    #expect(notifications.dropped == 0 && notifications.problem == nil)
  }

  @Test func noShellReadsItsWords() throws {
    let (folder, path) = try Self.program("printf '%s\\n' \"$@\" > words")
    defer { try? FileManager.default.removeItem(at: folder) }
    let notifications = NotificationRunner("\(path) a;b $HOME *", environment: Self.environment)
    notifications.announce("x")
    notifications.finish()
    let words = try String(contentsOf: folder.appending(path: "words"), encoding: .utf8)
    #expect(words == "a;b\n$HOME\n*\n")
  }

  @Test func whatIsTooMuchIsCounted() throws {
    let (folder, path) = try Self.program("cat > /dev/null")
    defer { try? FileManager.default.removeItem(at: folder) }
    let notifications = NotificationRunner(path, environment: Self.environment)
    for _ in 0..<300 { notifications.announce("x") }
    #expect(notifications.dropped > 0)
    notifications.announce(String(repeating: "x", count: 1 << 20))
    notifications.finish()
    // Sixty are started in a minute; all others are left out.
    #expect(notifications.dropped == 301 - 60)
  }

  @Test func aProgramThatIsNotThereIsAProblem() {
    let notifications = NotificationRunner("/no/such/program", environment: Self.environment)
    notifications.announce("x")
    #expect(notifications.problem?.contains("cannot be run") == true)
  }
}
