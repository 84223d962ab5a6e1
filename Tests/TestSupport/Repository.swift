package import Foundation

/// Where things lie, for tests that read files of the repository.
package enum Repository {
  /// The root of the checkout.
  package static let root = URL(filePath: #filePath)
    .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()

  /// The folder with the shipped signatures and causes.
  package static let patterns = root.appending(path: "Patterns")

  /// The folder with the trimmed recordings that every clone has.
  package static let samples = root.appending(path: "samples")

  /// The project's own recordings, unpacked from `Tests/Recorded`; a test fails on the missing files if that failed.
  package static let recorded: URL = {
    let process = Process()
    let output = Pipe()
    process.executableURL = root.appending(path: "Tests/Recorded/unpack")
    process.standardOutput = output
    guard (try? process.run()) != nil else { return root.appending(path: ".build/recorded") }
    let path = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    return URL(filePath: String(path.dropLast()))
  }()

  /// `../shared` beside the checkout, with outside suites and public files; nil on a user's clone.
  ///
  /// `LOGTRIAGE_SHARED` names another place for it (work trees that lie elsewhere).
  package static let shared: URL? = {
    let named = ProcessInfo.processInfo.environment["LOGTRIAGE_SHARED"].map { URL(filePath: $0) }
    let folder = named ?? root.deletingLastPathComponent().appending(path: "shared")
    return FileManager.default.fileExists(atPath: folder.path()) ? folder : nil
  }()

  /// Whether `shared` holds this outside suite; `Tests/README.md` says where each comes from.
  package static func hasSuite(_ name: String) -> Bool {
    guard let shared else { return false }
    return FileManager.default.fileExists(atPath: shared.appending(path: "suites/\(name)").path())
  }
}
