import ComposeFile
import Findings
import Live
import Platform
import Redaction

/// The user's program for messages, which takes each on standard input.
package struct NotifyCommand: Sendable {
  let words: [String]
  private let environment: [String: String]

  private static let maxOutputBytes = 4096

  /// Splits a command line at blanks outside of quotes; no shell runs, and nothing is expanded.
  package init(_ line: String, environment: [String: String]) {
    self.init(line, words: ShellWords.split(line), environment: environment)
  }

  init(_ line: String, words: [String], environment: [String: String]) {
    // A program's path may contain spaces.
    self.words = FileSystem.isExecutable(line) ? [line] : words
    self.environment = environment
  }

  /// Delivers a text and waits; returns why that failed, without secrets.
  func send(_ text: String, seconds: Int = 30) -> String? {
    let name = words.first ?? ""
    let child: ChildProcess
    do {
      child = try ChildProcess(
        words, environment: environment, input: .bytes(Array((text + "\n").utf8)), errors: .joined)
    } catch {
      return "the program `\(name)` cannot be run (\(error.reason))"
    }
    let deadline = ContinuousClock.now + .seconds(seconds)
    let output = Self.output(of: child, until: deadline)
    child.wait(timeout: deadline - .now)
    guard let status = child.status, status != 0 else { return nil }
    guard .now < deadline else { return "\(name) did not end within \(seconds) s" }
    var redactor = Redactor()
    redactor.learn(words.joined(separator: " "))
    let lines = redactor.redact(String(decoding: output, as: UTF8.self))
      .split(whereSeparator: \.isNewline)
    let message = lines.last.map { ": " + SanitizedText.line(String($0.prefix(200))) }
    return "\(name) ended with status \(status)\(message ?? "")"
  }

  /// The end of what a program prints.
  private static func output(of child: ChildProcess, until deadline: ContinuousClock.Instant)
    -> [UInt8]
  {
    var output: [UInt8] = []
    var chunk = [UInt8](repeating: 0, count: maxOutputBytes)
    while .now < deadline {
      switch chunk.withUnsafeMutableBytes({ child.read(into: $0) }) {
      case .bytes(let count): output = (output + chunk[..<count]).suffix(maxOutputBytes)
      case .nothing: ChildProcess.awaitOutput(of: [child])
      case .end: return output
      }
    }
    return output
  }

  /// Sends the message of `--notify-test`; returns why that failed.
  package func sendTest(project: String?) -> String? {
    let host = DockerProgram(environment: environment).hostName
    return send(NotificationText(host: host).test(project: project ?? ""))
  }
}
