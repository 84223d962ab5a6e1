import Basics
import Builds
import Docker
import Live

extension WorkspaceSurvey {
  private static let maxLastLines = 30
  private static let pathComplaints = [
    "no such file", "not found", "cannot find", "denied", "does not exist",
  ]

  /// What a failed container of the project's own image has at the path that its last error is about.
  func pathFacts(of container: ContainerInspection, log: ArraySlice<UInt8>) -> [String]? {
    let logged = log.split(separator: 0x0A).suffix(Self.maxLastLines).reversed().map { line in
      String(decoding: line.prefix(1000), as: UTF8.self)
    }
    guard !container.lacksMountSource,
      let named = ([container.state.error] + logged).firstResult(Self.pathInQuestion),
      let path = ImagePath.absolute(named, in: container.workingDirectory), path != "/"
    else { return nil }
    return source.program.describe(path, in: container, seconds: 2)
  }

  /// The last path of a line that complains about one; the first is often the program's own.
  static func pathInQuestion(in line: String) -> String? {
    guard pathComplaints.contains(where: line.lowercased().containsBytes), !line.contains(" HTTP/")
    else { return nil }
    let words = line.split { character in !character.isAlphanumeric(or: "/._-@'") }
    let path = words.last { word in
      let isQuotedName = word.first == "'" && word.contains(".") && line.contains("such file")
      return isQuotedName
        || (["/", "'/", "./"].contains(where: word.hasPrefix) && !word.contains("//"))
    }
    return path.map { path in String(path.trimming { character in character == "'" }) }
  }
}
