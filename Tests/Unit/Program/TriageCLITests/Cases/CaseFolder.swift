import Basics
import Foundation
import Intake
import TestSupport
import Testing
import YAML

@testable import TriageCLI

/// A folder `SUBJECT/CLAIM` with input files and a `case.yaml`, as `Tests/README.md` describes it.
struct CaseFolder: CustomTestStringConvertible {
  private static let fileName = "case.yaml"

  let root: URL
  /// The path below `root`.
  let name: String

  var testDescription: String { name }
  private var url: URL { root.appending(path: name) }

  /// The cases below a folder, or those that a subject or `SUBJECT/CLAIM` selects; never none.
  static func all(in root: URL, selecting selection: String = "") throws -> [CaseFolder] {
    let names = try entries(of: root).flatMap { subject in
      try entries(of: root.appending(path: subject)).map { claim in "\(subject)/\(claim)" }
    }
    let wanted = selection.split(separator: "/")
    let selected = names.filter { name in name.split(separator: "/").starts(with: wanted) }
    guard !selected.isEmpty else { throw PlainError("no case is in \(root.path)/\(selection)") }
    return selected.map { name in CaseFolder(root: root, name: name) }
  }

  private static func entries(of folder: URL) throws -> [String] {
    let names = try FileManager.default.contentsOfDirectory(atPath: folder.path)
    return names.filter { name in !name.hasPrefix(".") }.sorted()
  }

  /// Runs the case, and returns a message for each failed run or for a mistake in `case.yaml`.
  func failures() -> [String] {
    let file = url.appending(path: Self.fileName)
    do {
      return try Self.runs(in: file).compactMap { run in
        try run.failure(of: outcome(of: run)).map { text in "\(file.path):\(run.line): \(text)" }
      }
    } catch {
      return ["\(file.path): \(error)"]
    }
  }

  private static func runs(in file: URL) throws -> [CaseRun] {
    let documents = try YAMLStream(CommandLineProgram.readFile(file.path)).documents
    guard documents.count == 1, !documents[0].items.isEmpty else {
      throw PlainError("expected one list of runs")
    }
    return try documents[0].items.map(CaseRun.init)
  }

  /// Runs a command on its own copy of the inputs; paths in the outcome are relative to that copy.
  private func outcome(of run: CaseRun) throws -> CommandLineProgram.Outcome {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let copy = try copyInputs(into: folder)
    let arguments = run.arguments.map { word in
      word == "." || word.hasPrefix("./") ? copy + word.dropFirst() : word
    }
    // Neither an engine nor a compose project around the clone may add evidence.
    let environment = ["LOGTRIAGE_DOCKER": "/no/such/docker", ReadableFolders.variable: copy]
    let outcome = CommandLineProgram.dispatch(
      arguments, terminal: Terminal(environment: environment, outputIsTerminal: false))
    func relative(_ text: String) -> String {
      text.replacing(copy + "/", with: "").replacing(copy, with: ".")
    }
    return (relative(outcome.output), relative(outcome.errors), outcome.status)
  }

  /// Copies all but `case.yaml`, gives the files the same time, and returns the copy's path.
  private func copyInputs(into folder: TemporaryFolder) throws -> String {
    try folder.copy(url, to: "case")
    let copy = folder.path + "/case"
    try FileManager.default.removeItem(atPath: "\(copy)/\(Self.fileName)")
    let now = Date()
    for path in try FileManager.default.subpathsOfDirectory(atPath: copy) {
      try FileManager.default.setAttributes(
        [.modificationDate: now], ofItemAtPath: "\(copy)/\(path)")
    }
    return copy
  }
}
