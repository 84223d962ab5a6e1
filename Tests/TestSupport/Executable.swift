import Foundation

/// Makes scripts that a test runs.
package enum Executable {
  /// Replaces a file by an executable copy, which another process writes.
  ///
  /// A file that this process wrote cannot be run (ETXTBSY) while a child of another test has
  /// inherited it open.
  package static func make(_ path: String) throws {
    let process = Process()
    process.executableURL = URL(filePath: "/bin/sh")
    process.arguments = ["-c", #"install "$0" "$0.new" && mv "$0.new" "$0""#, path]
    try process.run()
    process.waitUntilExit()
    guard process.terminationStatus == 0 else { throw CocoaError(.fileWriteUnknown) }
  }
}
