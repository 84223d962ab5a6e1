import Basics
import Diagnosis
import Docker
import Failures
import Findings
import Health
import Intake
import Rules
import StackModel

/// Collects the lines that Docker or Compose may have printed at the end of a command.
struct CommandOutput {
  struct Line {
    let source: String
    let number: Int
    /// The whole line; the reason of a long error is at its end.
    let text: String
    /// The name under which the health of the stack knows the output.
    let owner: String
    var writer: AdvisingRule.Writer = .tool
    /// Whether it is in the log of its owner, which it need not be about.
    var isInOwnersLog: Bool = false

    var evidence: Evidence {
      let end = text.withoutOuterErrors(fitting: Evidence.maxTextLength - 1)
      return Evidence(source: source, line: number, text: end.count < text.count ? "…" + end : text)
    }
  }

  let stack: ObservedStack

  /// A failed command prints at most its usage after the error.
  private static let maxLines = 16
  private static let maxLineBytes = 4096

  /// Empty where containers show a later state, or where a build has failed.
  var lines: [Line] {
    guard stack.evidence.engine.inspections.isEmpty, stack.evidence.failedBuild == nil else {
      return []
    }
    return (messages + endOfComposeOutput + endsOfUnnamedLogs).distinct(by: \.evidence.location)
  }

  private var messages: [Line] {
    let stated = stack.evidence.engine.messages
    return stated.values.filter(\.isFailure).suffix(Self.maxLines).map { message in
      let finding = stack.findings.all(StartFailure(message.text).id).first { finding in
        finding.samples.contains { sample in sample.line == message.line }
      }
      return Line(
        source: stated.source, number: message.line, text: message.text,
        owner: finding?.service ?? ServiceTimeline.composeName)
    }
  }

  /// The lines after the last step or start that Compose has got past.
  private var endOfComposeOutput: [Line] {
    stack.evidence.composeOutput.flatMap { path, bytes -> [Line] in
      let lines = bytes.splitAtLineFeeds()
      let last = lines.indices.filter { index in !lines[index].isEmpty }.suffix(Self.maxLines)
      let passed = last.last { index in EngineMessage.isProgress(lines[index]) } ?? -1
      return last.filter { index in index > passed }.map { index in
        let text = String(decoding: lines[index].prefix(Self.maxLineBytes), as: UTF8.self)
        return Line(
          source: path, number: index + 1, text: text.trimmingBlanks,
          owner: ServiceTimeline.composeName)
      }
    }
  }

  /// Output without progress lines is read as a log; unlike a server, the client writes no times.
  ///
  /// It stays the client's output if the project has a service that fits the name of its file.
  private var endsOfUnnamedLogs: [Line] {
    let inferred = stack.workspace?.inferredWriters ?? []
    let names = stack.activities.keys.filter { name in
      stack.known[name]?.isNamed == false || inferred.contains(name)
    }
    return names.sorted().flatMap { name -> [Line] in
      guard let activity = stack.activities[name] else { return [] }
      let start = max(activity.records - Self.maxLines, activity.lastSignOfWork)
      let records = activity.suspects.filter { record in
        record.last > start && record.isPlainOutput
      }
      return records.flatMap { record in
        // Compose reads its files before it prints anything else.
        let writer: AdvisingRule.Writer = record.first > 1 ? .unknown : .tool
        return record.writtenLines.prefix(Self.maxLines).map { number, text in
          Line(
            source: record.source, number: number, text: text, owner: name, writer: writer,
            isInOwnersLog: true)
        }
      }
    }
  }
}
