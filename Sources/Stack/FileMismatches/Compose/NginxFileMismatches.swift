import Basics
import Builds
import ComposeFile
import Findings
import StackModel

/// A site's file in the place of nginx's main configuration, or the other way round.
struct NginxFileMismatches {
  let process: FailingProcess

  private static let main: String = "/etc/nginx/nginx.conf"
  private static let siteFolder: String = "/etc/nginx/conf.d/"

  func mismatch(for line: String) -> FileMismatch? {
    let isMisplaced = line.containsBytes(of: "directive is not allowed here in ")
    guard isMisplaced || line.containsBytes(of: "no \"events\" section"),
      let service = process.service
    else { return nil }
    let files = process.stack.mountedFiles(of: service)
    guard
      let file = files.first(where: { file in
        isMisplaced ? line.containsBytes(of: " in \(file.target):") : file.target == Self.main
      })
    else { return nil }
    let blocks = Self.outerBlocks(of: file)
    let taken = files.map(\.target) + service.volumes.map(\.target)
    if file.target == Self.main, blocks.contains("server"),
      blocks.isDisjoint(with: ["http", "events"])
    {
      // The image's own site has this name, and would otherwise answer in place of the user's.
      let target = Self.siteFolder + "default.conf"
      let isFree = !taken.contains { path in target.isWithin(path) }
      return moving(
        file, to: target, isFree: isFree,
        "\(file.path) describes only a site, but replaces nginx's main configuration")
    }
    guard file.target.hasPrefix(Self.siteFolder), blocks.isSuperset(of: ["http", "events"]) else {
      return nil
    }
    return moving(
      file, to: Self.main, isFree: !taken.contains(Self.main),
      "\(file.path) is a whole main configuration, but nginx includes it as a site")
  }

  private func moving(_ file: MountedFile, to target: String, isFree: Bool, _ statement: String)
    -> FileMismatch?
  {
    if let mount = process.service?.mount(holding: file.target),
      let compose = process.stack.text(of: mount.origin.file)
    {
      let lines = compose.lines(of: mount.origin)
      let edited = isFree ? compose.replacing(file.target, with: target, in: lines) : nil
      return FileMismatch(.setting, statement, at: compose.place(lines, marking: mount.target))
        .corrected("Mount it at \(target)", by: edited, needsBuild: false)
    }
    guard let image = process.image, let line = image.state.files[file.target]?.line,
      let step = image.state.steps.first(where: { step in step.line == line })
    else { return nil }
    let edited = [file.target, file.target.folderPrefix].firstResult { old in
      isFree && step.words.count == 2 ? image.replacing(old, with: target, in: step) : nil
    }
    return FileMismatch(.setting, statement, at: image.place(of: step, marking: file.target))
      .corrected("Copy it to \(target)", by: edited)
  }

  /// The names of the blocks that no other block holds.
  private static func outerBlocks(of file: MountedFile) -> Set<String> {
    let text = file.lines.map { line in line.text.prefix { character in character != "#" } }
    var (names, depth, directive): (Set<String>, Int, String) = ([], 0, "")
    for character in text.joined(separator: " ") {
      if character == "{", depth == 0 {
        names.insert(String(directive.split(whereSeparator: \.isWhitespace).first ?? ""))
      }
      depth += character == "{" ? 1 : character == "}" ? -1 : 0
      if "{};".contains(character) { directive = "" } else { directive.append(character) }
    }
    return names
  }
}
