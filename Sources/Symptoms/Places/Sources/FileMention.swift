import Basics
package import Findings
import Interpretation

/// A file that a line of a log names, perhaps with a line number.
struct FileMention: Hashable {
  let path: String
  var line: Int?
  /// Whether the folders are a package of Java, which the project's file has to lie in.
  var isInPackage: Bool = false

  /// What stands between a file and the number of its line.
  private static let joints = [
    ":[", ":line ", ": line ", ":", "(", " (", "\", line ", " on line ", " line ",
  ]

  /// The files of a line that belong to no runtime or library.
  static func all(in text: String) -> [FileMention] {
    if let frame = StackFrame(text[...]) {
      let isInPackage = !text.contains(frame.path)
      return frame.isOfLibrary
        ? [] : [FileMention(path: frame.path, line: frame.line, isInPackage: isInPackage)]
    }
    guard !text.trimmingBlanks.hasPrefix("at ") else { return [] }
    let words = text.prefix(2000).split { character in !character.isAlphanumeric(or: "_-./@~+()[]")
    }
    return words.compactMap { word in
      guard let path = path(in: word), !StackFrame(path: String(path), line: 1).isOfLibrary
      else { return nil }
      let rest = text[path.endIndex...]
      let line = joints.filter(rest.hasPrefix).firstResult { joint in
        Int(rest.dropFirst(joint.count).prefix(7).prefix(while: \.isNumber))
      }
      return FileMention(path: String(path), line: line)
    }
  }

  /// A word up to the end of its file's name; folders may have brackets, as in `app/[id]/page.tsx`.
  private static func path(in word: Substring) -> Substring? {
    let bare = word.drop(while: "([".contains).trimmingSuffix(".)]")
    guard let dot = bare.lastIndex(of: "."), !bare.hasPrefix("~") else { return nil }
    let ending = bare[dot...].dropFirst().prefix { character in character.isAlphanumeric(or: "") }
    return ending.first?.isLetter == true ? bare[..<ending.endIndex] : nil
  }
}

extension Substring {
  fileprivate func trimmingSuffix(_ marks: String) -> Substring {
    dropLast(reversed().prefix(while: marks.contains).count)
  }
}

extension ProjectSources {
  /// The project's files that some lines of a log name, in their order.
  package func files(namedIn lines: [String]) -> [Lead] {
    let logged = Set(lines.map(\.trimmingBlanks))
    return lines.flatMap(FileMention.all).distinct().compactMap { mention in
      guard let match = file(of: mention, among: logged) else {
        return source(ofCompiled: mention) ?? source(ofClass: mention.path)
      }
      return lead(to: match, from: mention, among: logged)
    }
  }

  /// The file and line of a frame; `trace` has the source lines that the log quotes.
  package func source(of frame: StackFrame, in trace: [String]) -> Lead? {
    let mention = FileMention(path: frame.path, line: frame.line)
    let logged = Set(trace.map(\.trimmingBlanks))
    return file(of: mention, among: logged).flatMap { match in
      lead(to: match, from: mention, among: logged)
    }
  }

  private func lead(to match: PathMatch, from mention: FileMention, among logged: Set<String>)
    -> Lead?
  {
    let (path, depth) = (match.path, match.depth)
    if mention.isInPackage, !path.hasSuffix(mention.path) { return nil }
    // Other services have a `main.py` too.
    guard isInScope(path) || depth > 1 || mention.line == nil else { return nil }
    guard let number = mention.line, let code = line(number, of: path) else {
      return Lead(kind: .namedFile, file: path, isDistinct: depth > 2)
    }
    let isQuoted = code.count > 10 && logged.contains(code.trimmingBlanks)
    if !isQuoted, let moved = line(near: number, of: path, among: logged) {
      return Lead(kind: .movedPosition, file: path, line: moved, isDistinct: true)
    }
    guard isQuoted || depth > 1 || !hasFolder(of: mention) else { return nil }
    let isDistinct = isQuoted || depth > 2 || (depth == 2 && !Self.hasUsualName(path))
    // The call may span several lines, or have moved; a frame of Java still names its method.
    let frames = logged.filter { frame in frame.contains("(\(path.lastPathPart ?? path):\(number))")
    }
    return Lead.isLauncher(code) || frames.contains(where: Lead.isLauncher)
      ? Lead(kind: .launcher, file: path, line: number, isDistinct: isDistinct)
      : Lead(kind: .position, file: path, line: number, isDistinct: isDistinct)
  }

  /// Whether the project has the last two folders of a logged path, so that its file would lie there.
  private func hasFolder(of mention: FileMention) -> Bool {
    let folders = mention.path.split(separator: "/").dropLast().suffix(2)
    let ending = "/" + folders.joined(separator: "/") + "/"
    return folders.count == 2 && paths.contains { path in ("/" + path).contains(ending) }
  }

  /// The file that a mention means; `logged` has the lines of its trace, without indentation.
  private func file(of mention: FileMention, among logged: Set<String>) -> PathMatch? {
    file(quotedBy: mention, among: logged) ?? file(at: mention.path)
  }

  /// Among several files with a frame's path, the only one that has the code which the trace quotes.
  private func file(quotedBy mention: FileMention, among logged: Set<String>) -> PathMatch? {
    let candidates = files(at: mention.path)
    guard let number = mention.line, candidates.count > 1 else { return nil }
    let quoted = candidates.prefix(16).filter { match in
      let code = line(number, of: match.path)?.trimmingBlanks ?? ""
      return code.count > 10 && logged.contains(code)
        || line(near: number, of: match.path, among: logged) != nil
    }
    return quoted.count == 1 ? quoted[0] : nil
  }

  /// The file of a qualified class name, whose packages a logger may shorten: `o.e.shop.Cart`.
  private func source(ofClass name: String) -> Lead? {
    let parts = name.split(separator: ".")
    guard parts.count > 2, let type = parts.last, type.first?.isUppercase == true else {
      return nil
    }
    let candidates = ["java", "kt", "scala", "cs"].flatMap { ending in
      files(at: "\(type).\(ending)")
    }
    let found = candidates.map(\.path).filter { path in
      let folders = path.split(whereSeparator: "/.".contains).dropLast(2).suffix(parts.count - 1)
      return folders.elementsEqual(parts.dropLast()) { folder, package in folder.hasPrefix(package)
      }
    }
    return found.count == 1 ? Lead(kind: .namedClass, file: found[0], isDistinct: true) : nil
  }

  /// Whether lines have frames of own code, and the project has none of their files.
  func lacksAllFrames(in lines: [String]) -> Bool {
    let frames = lines.compactMap { line in StackFrame(line[...]) }.filter { frame in
      frame.path.first == "/" && !frame.isOfLibrary && !Self.isCompiled(frame.path)
    }
    return !frames.isEmpty && frames.allSatisfy { frame in files(at: frame.path).isEmpty }
  }

  /// The nearest line whose text the log quotes, where the file was edited after the error.
  private func line(near number: Int, of path: String, among logged: Set<String>) -> Int? {
    guard path.hasSuffix(".py"), !logged.contains(line(number, of: path)?.trimmingBlanks ?? "")
    else { return nil }
    return (1...100).flatMap { distance in [number - distance, number + distance] }.first { other in
      let code = line(other, of: path)?.trimmingBlanks ?? ""
      return code.count > 20 && logged.contains(code)
    }
  }

  private static func hasUsualName(_ path: String) -> Bool {
    ["main.", "index.", "app.", "server.", "__init__.", "config."].contains { start in
      path.lastPathPart?.hasPrefix(start) == true
    }
  }

  private static func isCompiled(_ path: String) -> Bool {
    ["/dist/", "/build/", "/.next/"].contains(where: path.containsBytes)
  }

  /// The TypeScript file behind a compiled one, whose lines have other numbers.
  private func source(ofCompiled mention: FileMention) -> Lead? {
    guard mention.path.hasSuffix(".js"),
      let match = file(at: mention.path.dropLast(2) + "ts"), isInScope(match.path)
    else { return nil }
    let isDistinct = match.depth > 1 && !Self.hasUsualName(match.path)
    return Lead(kind: .namedFile, file: match.path, isDistinct: isDistinct)
  }
}
