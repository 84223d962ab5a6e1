import Basics
import Docker

/// Pins a package in a manifest, and leaves the rest of the file as it is written.
struct ManifestPin {
  private let name: String
  private let version: String
  private let newVersion: String
  private let installer: Installer

  private static let poetrySection: String = "[tool.poetry.dependencies]"

  init(_ update: PackageUpdate, _ installer: Installer) {
    name = update.name
    version = update.from
    newVersion = update.to
    self.installer = installer
  }

  /// Nil unless the file names the package with a version or a range that can be replaced.
  func replacing(in text: String, of path: String) -> String? {
    guard !Self.isCompiled(text) else { return nil }
    let lines = text.linesWithEnds.map { line in line.trimming(while: \.isWhitespace) }
    let edit: Edit? =
      switch path.split(separator: ".").last {
      case "txt": lines.firstResult(requirement)
      case "toml": Self.requirements(in: text).firstResult(requirement) ?? poetryEntry(in: lines)
      case "json": jsonEntry(in: text)
      default: path.lastPathPart == "Gemfile" ? lines.firstResult(gem) : nil
      }
    return edit.map { old, new in text[..<old.startIndex] + new + text[old.endIndex...] }
  }

  /// Adds a package that only another one needs; nil if the file names it, as with an address.
  func adding(to text: String, of path: String) -> String? {
    // An extra such as `passlib[bcrypt]` is part of the word before it.
    let words = text.split { character in !character.isAlphanumeric(or: "@/._-[,") }
    guard !Self.isCompiled(text), !words.contains(where: isNamed) else { return nil }
    let end = text.contains("\r\n") ? "\r\n" : "\n"
    let whole = text.last?.isNewline == false ? text + end : text
    switch path.lastPathPart {
    case "Gemfile": return whole + "gem \"\(name)\", \"\(version)\"" + end
    case "composer.json": return inserting(jsonMember, intoObject: "require", of: text)
    case "package.json":
      // Without a version in its key, an override also replaces the copies of other series.
      let member = "\"\(name)@\(newVersion)\": \"\(version)\""
      return inserting(member, intoObject: "overrides", of: text)
        ?? Self.inserting(
          "\"overrides\": {\(member)}", atStartOf: text.drop { $0 != "{" }, in: text)
    case "pyproject.toml":
      if let list = Self.dependencyList(in: text) {
        return Self.inserting("\"\(name)==\(version)\"", atStartOf: list, in: text)
      }
      guard text.contains(Self.poetrySection) else { return nil }
      let entry = "\(Self.poetrySection)\(end)\(name) = \"\(version)\""
      return text.replacing(Self.poetrySection, with: entry, maxReplacements: 1)
    default: return path.hasSuffix(".txt") ? whole + "\(name)==\(version)" + end : nil
    }
  }

  private typealias Edit = (old: Substring, new: String)

  /// A tool writes such a file, and a version without its hash would be refused.
  private static func isCompiled(_ text: String) -> Bool {
    text.contains("--hash=") || text.contains("# via")
  }

  private func isNamed(_ text: Substring) -> Bool { installer.packageName(in: text) == name }

  private static func isRange(_ text: Substring) -> Bool {
    text == "latest"
      || text.allSatisfy { character in
        character.isNumber || " .,<>=!~^*|x".contains(character)
      }
  }

  // MARK: Python

  /// Keeps the spelling, the extras, a marker and a comment: `Passlib[bcrypt]>=1 ; os_name == "posix"`.
  private func requirement(_ line: Substring) -> Edit? {
    guard isNamed(line) else { return nil }
    let written = line.prefix { character in !";#".contains(character) }.trimming(
      while: \.isWhitespace)
    let afterName = written.drop { character in character.isAlphanumeric(or: "._-") }
    let range = afterName.first == "[" ? afterName.drop { $0 != "]" }.dropFirst() : afterName
    return Self.isRange(range.filter { !"()".contains($0) }[...]) ? (range, "==" + version) : nil
  }

  /// The text from the bracket of `dependencies = [` on.
  private static func dependencyList(in text: String) -> Substring? {
    let line = text.linesWithEnds.first { line in
      line.filter { character in !character.isWhitespace }.hasPrefix("dependencies=[")
    }
    return line?.firstIndex(of: "[").map { bracket in text[bracket...] }
  }

  /// The quoted items of that list.
  private static func requirements(in text: String) -> [Substring] {
    let parts = dependencyList(in: text)?.split(separator: "\"", omittingEmptySubsequences: false)
    let pairs = stride(from: 1, to: parts?.count ?? 0, by: 2).compactMap { index in
      parts.map { parts in (gap: parts[index - 1], item: parts[index]) }
    }
    return pairs.prefix { gap, _ in !gap.contains("]") }.map(\.item)
  }

  private func poetryEntry(in lines: [Substring]) -> Edit? {
    let section = lines.drop { line in line != Self.poetrySection }.dropFirst()
    let entry = section.prefix { line in line.first != "[" }.first(where: isNamed)
    return entry.flatMap(Self.firstQuotedRange).map { range in (range, version) }
  }

  private static func firstQuotedRange(in text: Substring) -> Substring? {
    let value = text.drop { $0 != "\"" }.dropFirst().prefix { $0 != "\"" }
    return !value.isEmpty && isRange(value) ? value : nil
  }

  // MARK: Ruby

  /// Replaces the ranges after the name, and keeps the options.
  private func gem(_ line: Substring) -> Edit? {
    let parts = line.prefix { character in character != "#" }.split(separator: ",")
      .map { part in part.trimming(while: \.isWhitespace) }
    guard let first = parts.first, let quote = first.last,
      first == "gem \(quote)\(name)\(quote)",
      !["git", "path"].contains(where: line[first.endIndex...].contains)
    else { return nil }
    let ranges = parts.dropFirst().prefix { part in part.first == "\"" || part.first == "'" }
    return (line[first.endIndex..<(ranges.last ?? first).endIndex], ", \(quote)\(version)\(quote)")
  }

  // MARK: JSON

  private var jsonMember: String { "\"\(name)\": \"\(version)\"" }

  /// Other sections, such as `conflict`, name versions that are not to be installed.
  private func jsonEntry(in text: String) -> Edit? {
    installer[.sections].flatMap { key in text.ranges(of: "\"\(key)\"") }.firstResult { key in
      let rest = text[key.upperBound...].drop { character in
        character.isWhitespace || character == ":"
      }
      return rest.first == "{" ? jsonEntry(inSection: rest.prefix { $0 != "}" }) : nil
    }
  }

  private func jsonEntry(inSection text: Substring) -> Edit? {
    text.ranges(of: "\"\(name)\"").firstResult { key in
      let rest = text[key.upperBound...].drop(while: \.isWhitespace)
      guard rest.first == ":", case let value = rest.dropFirst().drop(while: \.isWhitespace),
        value.first == "\""
      else { return nil }
      return Self.firstQuotedRange(in: value).map { range in (range, version) }
    }
  }

  private func inserting(_ member: String, intoObject key: String, of text: String) -> String? {
    guard let found = text.firstRange(of: "\"\(key)\"") else { return nil }
    let object = text[found.upperBound...].drop { character in character != "{" }
    return Self.inserting(member, atStartOf: object, in: text)
  }

  /// `collection` begins with a bracket; the item gets the indentation of the one after it.
  private static func inserting(_ item: String, atStartOf collection: Substring, in text: String)
    -> String?
  {
    let inside = collection.dropFirst()
    let space = inside.prefix(while: \.isWhitespace)
    guard let next = inside[space.endIndex...].first else { return nil }
    let comma = "]}".contains(next) ? "" : space.isEmpty ? ", " : ","
    return "\(text[..<inside.startIndex])\(space)\(item)\(comma)\(inside)"
  }
}
