package import Builds
import Basics
package import ComposeFile
package import Findings

/// A file of the project that a service gets through a bind mount, as a config, or by `COPY`.
package struct MountedFile: Sendable {
  /// The path within the input.
  package let path: String
  /// The path in the container.
  package let target: String
  package let bytes: [UInt8]
  /// Whether it is mounted alone or in a folder of settings, and not among source code.
  let isSurelyRead: Bool

  /// A larger file is data.
  private static let maxSettingsBytes = 256 << 10

  /// The lines without their ends, with 1-based numbers.
  package var lines: [(number: Int, text: String)] {
    let text = String(decoding: bytes.prefix(1 << 20), as: UTF8.self)
    return text.split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" }.enumerated()
      .map { ($0.offset + 1, String($0.element)) }
  }

  package func evidence(_ line: Int, _ text: String) -> Evidence {
    Evidence(source: path, line: line, text: String(text.drop { $0.isWhitespace }))
  }

  /// Whether it is a text of settings, also in a programming language: `jupyterhub_config.py`.
  var holdsSettings: Bool {
    let name = (target.lastPathPart ?? "").lowercased()
    let isNamed =
      ConfigurationFile.matches(path) || ConfigurationFile.matches(target)
      || isSurelyRead && ["config", "settings"].contains { name.contains($0) }
    return isNamed && bytes.count <= Self.maxSettingsBytes && !bytes.contains(0)
  }
}

/// The files of the input beside a compose project.
package struct InputFiles {
  /// Reads a file of the input; nil if none is at hand.
  package let readFile: ComposeProject.FileReader?
  /// The files that mounted folders may hold, sorted.
  package let paths: [String]
  /// Whether a file that cannot be read is not there; a saved bundle may lack some.
  package let isComplete: Bool
  /// The names of the project's files, most of which are no part of the input.
  package var listing: ProjectListing
  /// The builds that no compose file names, by the name of the log that fits them.
  package var standaloneBuilds: [String: Build.Options] = [:]

  private static let maxPerService = 64

  package init(
    paths: [String] = [], isComplete: Bool = false, readFile: ComposeProject.FileReader? = nil
  ) {
    (self.paths, self.isComplete, self.readFile) = (paths.sorted(), isComplete, readFile)
    listing = ProjectListing(someFiles: self.paths)
  }

  /// The path and the target of each file that a service mounts, alone or with its folder.
  package func mounted(by service: ComposeService, in project: ComposeProject)
    -> [(path: String, target: String)]
  {
    let folder = project.mainFiles.first?.folderPrefix ?? ""
    let files = service.volumes.prefix(256).flatMap { mount -> [(path: String, target: String)] in
      guard let source = mount.projectSource else { return [] }
      // A saved stack may keep its mounted files below `files/`.
      let copy = folder + "files/" + source.dropFirst(source.hasPrefix(folder) ? folder.count : 0)
      for candidate in [source, copy] {
        let prefix = candidate.isEmpty || candidate.hasSuffix("/") ? candidate : candidate + "/"
        let below = paths.filter { $0.hasPrefix(prefix) && !project.files.contains($0) }
        guard below.isEmpty else {
          return below.map { ($0, mount.target + "/" + $0.dropFirst(prefix.count)) }
        }
        if readFile?(candidate) != nil { return [(candidate, mount.target)] }
      }
      return []
    }
    let configs = service.configs.compactMap { grant -> (path: String, target: String)? in
      let file = project.configs.first { $0.name == grant.source }?.node["file"]?.text
      return file.flatMap { ProjectPath.joined("", folder + $0) }
        .map { ($0, grant.target ?? "/" + grant.source) }
    }
    return Array((configs + files).prefix(Self.maxPerService))
  }

  /// The files that are mounted alone, and the configuration files in mounted folders.
  func contents(mountedBy service: ComposeService, in project: ComposeProject) -> [MountedFile] {
    mounted(by: service, in: project).compactMap { path, target in
      let mount = service.mount(holding: target)?.target ?? ""
      guard mount == target || ConfigurationFile.matches(path), let bytes = readFile?(path) else {
        return nil
      }
      let isConfigurationMount = mount.hasPrefix("/etc") || mount.contains("conf")
      let isAtTop = mount.hasPrefix("/data") && target.folderPrefix == mount + "/"
      return MountedFile(
        path: path, target: target, bytes: bytes,
        isSurelyRead: (mount == target || isConfigurationMount || isAtTop) && !service.readsNoFile)
    }
  }
}

extension ComposeService {
  /// Whether its server reads only the file that its command names, and that names none.
  fileprivate var readsNoFile: Bool {
    guard officialProduct?.traits.contains("reads-named-file") == true,
      imageReference?.isOfficial == true, build == nil
    else { return false }
    return !commandWords.contains { word in
      word.contains(where: "/$".contains) || word.contains(".conf")
    }
  }
}

extension VolumeMount {
  /// The source of a bind mount within the input; nil outside of it.
  package var projectSource: String? {
    guard kind == .bind, let source else { return nil }
    return source == "." || source == "./" ? "" : ProjectPath.joined("", source)
  }
}
