import Foundation
import TestSupport

/// The `logtriage` executable, for tests that start it as a process.
enum BuiltProgram {
  /// Its location beside the tests or in the debug build; nil if it is not built.
  static let url: URL? = {
    let beside = URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent()
    return [beside, Repository.root.appending(path: ".build/debug")]
      .map { $0.appending(path: "logtriage") }
      .first { FileManager.default.isExecutableFile(atPath: $0.path()) }
  }()
}
