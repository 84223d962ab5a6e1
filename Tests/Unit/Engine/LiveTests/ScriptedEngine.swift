import Foundation
import Live
import TestSupport

/// A shell script in place of `docker`, in a folder of its own.
final class ScriptedEngine {
  let folder = FileManager.default.temporaryDirectory.appending(path: "scripted-\(UUID())")

  /// A timestamp as the engine puts it before a line.
  static let stamp = "2026-01-02T03:04:05.000000000Z"

  init(_ script: String) throws {
    try write("docker", "#!/bin/sh\necho \"$@\" >> '\(folder.path())/invocations'\n\(script)\n")
    try Executable.make(folder.appending(path: "docker").path())
  }

  deinit { try? FileManager.default.removeItem(at: folder) }

  func write(_ name: String, _ text: String) throws {
    let file = folder.appending(path: name)
    try FileManager.default.createDirectory(
      at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try Data(text.utf8).write(to: file)
  }

  func program(_ variables: [String: String] = [:]) -> DockerProgram {
    let own = [
      "LOGTRIAGE_DOCKER": folder.appending(path: "docker").path(), "PATH": "/usr/bin:/bin",
    ]
    return DockerProgram(environment: variables.merging(own) { $1 })
  }

  /// The arguments of each run.
  var invocations: [String] {
    let text =
      (try? String(contentsOf: folder.appending(path: "invocations"), encoding: .utf8)) ?? ""
    return text.split(separator: "\n").map(String.init)
  }
}
