import Basics
import FileMismatches
import Findings
import StackModel

/// Looks for the one defined name that an unknown name, such as that of a table, nearly is.
struct NameSearch {
  /// The files that may be quoted, with their lines.
  let files: [(path: String, lines: [String])]
  /// The lines of the log, without the engine's times.
  let log: [String]

  private static let minLength: Int = 5
  private static let maxUses: Int = 8

  /// Nil if the name itself is defined, or if none or several are similar.
  ///
  /// `given` are the names of this kind that the compose file defines.
  func intendedName(for wrong: String, _ wording: LookupWording, given: [String] = []) -> String? {
    // Without a dot, a module may be a package that is not installed.
    guard !wording.isDotted || wrong.contains(".") else { return nil }
    let texts = wording.isDotted ? log : files.flatMap(\.lines) + log
    // `LIMITS = settings.LIMIT` defines no setting that the line could have meant.
    let defined = texts.compactMap { line in
      wording.definedName(in: line).flatMap { name in
        wording.replacing(wrong, with: "", in: line) == nil || name == wrong ? name : nil
      }
    }
    let right = Self.onlySimilarName(
      to: wrong, among: given + dottedNames(like: wrong, wording) + defined)
    // Either spelling of a variable may be the wrong one, unless the code also reads the other.
    return right.flatMap { name in
      wording != .unknownVariable || !lines(using: name, wording).isEmpty ? name : nil
    }
  }

  /// Nil if the name is among the others, or if none or several of them are similar.
  static func onlySimilarName(to wrong: String, among names: [String]) -> String? {
    guard wrong.count >= minLength else { return nil }
    let defined = names.distinct { name in name.lowercased() }
    guard !defined.contains(where: { name in name.lowercased() == wrong.lowercased() }) else {
      return nil
    }
    // A digit tells two things apart, as in `orders_v1` and `orders_v2`.
    let similar = defined.filter { name in
      abs(name.count - wrong.count) <= 1 && name.filter(\.isNumber) == wrong.filter(\.isNumber)
        && Spelling.distance(name.lowercased(), wrong.lowercased()) == 1
    }
    return similar.count == 1 ? similar[0] : nil
  }

  /// The lines that use a name; empty if they are too many for a typing error.
  func uses(of wrong: String, _ wording: LookupWording) -> [(file: String, line: Int)] {
    let found = lines(using: wrong, wording)
    return found.count <= Self.maxUses ? found : []
  }

  private func lines(using name: String, _ wording: LookupWording) -> [(file: String, line: Int)] {
    files.flatMap { file in
      file.lines.indices.filter { index in
        file.lines[index].containsBytes(of: name)
          && wording.replacing(name, with: "", in: file.lines[index]) != nil
      }.map { index in (file: file.path, line: index + 1) }
    }
  }

  /// The modules, or for a task their functions, with as many parts as a name has.
  private func dottedNames(like wrong: String, _ wording: LookupWording) -> [String] {
    guard wording.isDotted else { return [] }
    let length = wrong.split(separator: ".").count
    return files.filter { file in file.path.hasSuffix(".py") }.flatMap { file -> [String] in
      let module = file.path.dropLast(3).split(separator: "/").filter { part in part != "__init__" }
      let functions = file.lines.filter { line in line.hasPrefix("def ") }.map { line in
        module + [line.dropFirst(4).prefix { character in character.isAlphanumeric(or: "_") }]
      }
      let paths = wording == .unknownTask ? functions : [module, module.dropLast()]
      return paths.map { parts in parts.suffix(length).joined(separator: ".") }
    }
  }
}
