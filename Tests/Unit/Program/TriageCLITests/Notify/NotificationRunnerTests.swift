import Foundation
import Testing

@testable import Monitoring

/// Running the user's program for notifications.
struct NotificationRunnerTests {
  /// A program that writes what it reads and its arguments into a file beside it.
  private static func program(_ body: String) throws -> (folder: URL, path: String) {
    let folder = FileManager.default.temporaryDirectory.appending(path: "notify-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    let path = folder.appending(path: "notify").path()
    try Data("#!/bin/sh\ncd \"$(dirname \"$0\")\"\n\(body)\n".utf8).write(to: URL(filePath: path))
    try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: path)
    // Another test may just be starting a program, and holds the new file open: it cannot be run then,
    // only read.
    return (folder, "/bin/sh \(path)")
  }

  private static let environment = ["PATH": "/usr/bin:/bin"]

  @Test func theProgramReadsEachTextOnItsInput() throws {
    let (folder, path) = try Self.program("cat >> received")
    defer { try? FileManager.default.removeItem(at: folder) }
    let notifications = NotificationRunner(path, environment: Self.environment)
    for number in 1...6 { notifications.notify("text \(number)") }
    notifications.finish()
    let received = try String(contentsOf: folder.appending(path: "received"), encoding: .utf8)
    #expect(Set(received.split(separator: "\n")) == Set((1...6).map { Substring("text \($0)") }))
    #expect(notifications.dropped == 0 && notifications.problem == nil)
  }

  @Test func noShellExpandsItsArguments() throws {
    let (folder, path) = try Self.program("printf '%s\\n' \"$@\" > arguments")
    defer { try? FileManager.default.removeItem(at: folder) }
    let notifications = NotificationRunner("\(path) a;b $HOME *", environment: Self.environment)
    notifications.notify("x")
    notifications.finish()
    let arguments = try String(contentsOf: folder.appending(path: "arguments"), encoding: .utf8)
    #expect(arguments == "a;b\n$HOME\n*\n")
  }

  @Test func whatIsTooMuchIsCounted() throws {
    let (folder, path) = try Self.program("cat > /dev/null")
    defer { try? FileManager.default.removeItem(at: folder) }
    let notifications = NotificationRunner(path, environment: Self.environment)
    for _ in 0..<300 { notifications.notify("x") }
    #expect(notifications.dropped > 0)
    notifications.notify(String(repeating: "x", count: 1 << 20))
    notifications.finish()
    // Sixty are started in a minute; all others are left out.
    #expect(notifications.dropped == 301 - 60)
  }

  @Test func aProgramThatIsNotThereIsAProblem() {
    let notifications = NotificationRunner("/no/such/program", environment: Self.environment)
    notifications.notify("x")
    notifications.finish()
    #expect(notifications.problem?.contains("cannot be run") == true)
  }
}
