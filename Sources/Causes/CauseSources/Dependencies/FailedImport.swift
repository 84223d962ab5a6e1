import Findings
import FileMismatches
import Basics
import Intake

/// What an error says about an import that failed.
package struct FailedImport {
  let ecosystem: Ecosystem
  /// The package's part of the module's name; nil if the error names none.
  package private(set) var module: String?
  /// The name that an installed package lacks; nil if the package itself is missing.
  package private(set) var member: String?
  /// Whether the error shows that the manifest asks for it, perhaps through another package.
  let isWanted: Bool
  /// Whether a mistake in the project's code gives the same error, as with a missing attribute.
  let mayBeOwnMistake: Bool

  init?(_ line: String) {
    guard let error = StatedError(Evidence(source: "", text: line)),
      let ecosystem = Ecosystem.all.first(where: { known in known.name == error.ecosystem })
    else { return nil }
    self.ecosystem = ecosystem
    member = error.member
    isWanted = error.kind == .uninstalled
    mayBeOwnMistake = error.kind == .attribute
    let name = error.name
    guard !name.isEmpty else { return }
    guard name.trimmingPrefix("@").first?.isLetter == true, name.count < 200,
      name.allSatisfy({ $0.isAlphanumeric(or: "@/._-") })
    else { return nil }
    let parts = name.split(whereSeparator: ecosystem[.separator].joined().contains)
    let package = parts.prefix(name.first == "@" ? 2 : 1).joined(separator: "/")
    module = package
    if !ecosystem[.namespaces].isEmpty, member == nil, package != name {
      guard !ecosystem[.namespaces].contains(package) else { return nil }
      member = name
    }
  }

  /// The last ones in a log.
  package static func all(in log: ArraySlice<UInt8>) -> [FailedImport] {
    guard StatedError.hasFailedImport(String(decoding: log, as: UTF8.self)) else { return [] }
    let lines = log.split(separator: 0x0A).map { String(decoding: $0.prefix(2000), as: UTF8.self) }
    return lines.filter(StatedError.hasFailedImport).suffix(64).compactMap(FailedImport.init)
      .suffix(32).distinct(by: \.module)
  }

  /// The folder above the own module of this name to which a file belongs, if it does.
  package func folder(holding file: String) -> String? {
    guard let module, !isWanted, let ending = ecosystem[.source].first(where: file.hasSuffix) else {
      return nil
    }
    let parts = file.dropLast(ending.count).split(separator: "/")
    return parts.lastIndex(of: module[...]).map { parts[..<$0].joined(separator: "/") }
  }

  /// Whether a package has the module.
  package func isOf(package: String) -> Bool { ecosystem.isProvided(module ?? "", by: package) }

  func entry(in manifest: Manifest) -> Manifest.Entry? {
    manifest.entries.first { entry in isOf(package: entry.name) }
  }
}
