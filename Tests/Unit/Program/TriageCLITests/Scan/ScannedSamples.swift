import Foundation
import Rules
import TestSupport

/// The built-in rules and the sample folders that the tests of scanning read.
enum ScannedSamples {
  static let index = RuleLibrary([.builtIn]).index

  static let names: [String] = {
    let all = try? FileManager.default.contentsOfDirectory(atPath: Repository.samples.path())
    return (all ?? []).filter { !$0.hasSuffix(".md") && $0 != "spark" }.sorted()
  }()
}
