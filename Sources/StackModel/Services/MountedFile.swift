package import ComposeFile
package import Findings

/// A file of the project that a service gets through a bind mount.
package struct MountedFile {
  /// Relative to the project.
  package let path: String
  /// The path in the container.
  package let target: String
  package let bytes: [UInt8]

  private static let maxBytes = 1 << 20

  /// The lines without their ends, with 1-based numbers.
  package var lines: [(number: Int, text: String)] {
    let text = String(decoding: bytes.prefix(Self.maxBytes), as: UTF8.self)
    return text.split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" }.enumerated()
      .map { ($0.offset + 1, String($0.element)) }
  }

  package func evidence(_ line: Int, _ text: String) -> Evidence {
    Evidence(source: path, line: line, text: String(text.drop { $0.isWhitespace }))
  }
}

extension Stack {
  /// The single files that a service mounts and that can be read here.
  package func mountedFiles(of service: ComposeService) -> [MountedFile] {
    guard let readFile else { return [] }
    return service.volumes.prefix(64).compactMap { mount in
      guard mount.kind == .bind, let source = mount.source,
        let path = ProjectPath.joined("", source), let bytes = readFile(path)
      else { return nil }
      return MountedFile(path: path, target: mount.target, bytes: bytes)
    }
  }
}
