import Foundation

/// The `logtriage` executable, for tests that start it as a process.
enum BuiltProgram {
  /// Its location beside the tests, where every build system puts it; nil if it is not built.
  static let url: URL? = {
    let program = testProduct.deletingLastPathComponent().appending(path: "logtriage")
    return FileManager.default.isExecutableFile(atPath: program.path) ? program : nil
  }()

  #if os(macOS)
  // There the tests are a bundle, which a program of the toolchain loads.
  private final class BundleMarker {}
  private static let testProduct: URL = Bundle(for: BundleMarker.self).bundleURL
  #else
  private static let testProduct: URL = URL(filePath: CommandLine.arguments[0])
  #endif
}
