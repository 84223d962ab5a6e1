import Foundation
import PackagePlugin

/// Has the build write the `Patterns` folder into the program.
@main struct PatternPackPlugin: BuildToolPlugin {
  func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
    let folder = context.package.directoryURL.appending(path: "Patterns")
    let output = context.pluginWorkDirectoryURL.appending(path: "PackedPatterns.swift")
    let names = FileManager.default.enumerator(atPath: folder.path(percentEncoded: false))
    let files = (names?.compactMap { $0 as? String } ?? [])
      .filter { $0.hasSuffix(".yaml") && !"/\($0)".contains("/.") }.sorted()
      .map { folder.appending(path: $0) }
    return [
      .buildCommand(
        displayName: "Packing Patterns", executable: try context.tool(named: "pattern-pack").url,
        arguments: [output, folder.appending(path: "/")].map { $0.path(percentEncoded: false) }
          + files.map { $0.path(percentEncoded: false) },
        inputFiles: files, outputFiles: [output])
    ]
  }
}
