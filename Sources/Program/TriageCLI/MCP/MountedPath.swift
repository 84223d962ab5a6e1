import Essentials
import Analysis
import Basics
import ComposeFile
import Docker
import Findings
import Intake
import Interpretation
import LogStream
import Platform
import Redaction
import StackModel

/// A path that the project mounts or names, and what an assistant may see of it.
struct MountedPath {
  /// The path within the input.
  let name: String
  /// Owner and mode, the dates of a certificate, the entries of a folder of settings.
  private(set) var facts: [String] = []
  /// The text with its secrets; empty for a folder and for a file that is refused.
  private(set) var bytes: [UInt8] = []
  /// Why its content is not shown.
  private(set) var refusal: String?

  private static let maxBytes = 256 << 10

  /// Looks up a path of the project, or an absolute one in a container.
  init(_ path: String, of service: String?, _ outline: StackOutline, _ reading: ToolTarget.Reading)
    throws
  {
    let written = try Self.source(
      of: path, among: outline.writtenMounts.filter { $0.service == service ?? $0.service })
    let name = outline.files.first { $0.name == written }?.path ?? written
    self.name = name
    var isData = try Self.isData(name, outline)
    var names = [name]
    if let folder = reading.folder {
      guard let real = FileSystem.resolved("\(folder)/\(name)"), real.isWithin(folder) else {
        throw ToolCall.Failure("`\(name)` is missing, or a link that leads outside of the project")
      }
      // What a link leads to has to be permitted too.
      names.append(String(real.dropFirst(folder.count + 1)))
      if try Self.isData(names[1], outline) { isData = true }
      facts = [try Self.status(of: real)]
      if !isData, FileSystem.kind(of: real) == .file {
        bytes = try DescriptorSource(path: real).bytes(limit: Self.maxBytes + 1)
      } else if !isData {
        facts += try FileSystem.names(in: real, limit: 100).sorted().map {
          "\($0): \(try Self.status(of: "\(real)/\($0)"))"
        }
      }
    } else if !isData {
      guard let file = reading.bundle.intake.files.first(where: { $0.path == name }) else {
        throw ToolCall.Failure("the bundle does not have `\(name)`")
      }
      bytes = try file.contents(limit: Self.maxBytes + 1).bytes
    }
    let text = String(decoding: bytes, as: UTF8.self)
    facts += Self.validities(in: text)
    if isData {
      refusal = "it is, or lies in, a folder that may hold data"
    } else if text.contains("PRIVATE KEY-----")
      || !text.isEmpty && names.contains(where: { Self.isSecret($0, outline) })
    {
      refusal = "it holds a key or a password"
    } else if bytes.count > Self.maxBytes || bytes.contains(0) {
      refusal = "it is no text, or larger than 256 kB"
    }
    if refusal != nil || text.hasPrefix("-----BEGIN ") { bytes = [] }
  }

  private static func source(of path: String, among mounts: [StackOutline.Mount]) throws -> String {
    var source = path
    if path.hasPrefix("/") {
      let holding = mounts.filter { path.isWithin($0.target) }.sorted {
        $0.target.count > $1.target.count
      }.distinct(by: \.service)
      let sources = holding.map { mount in
        mount.source.map { "./" + $0 + path.dropFirst(mount.target.count) }
      }.distinct()
      guard sources.count <= 1 else {
        throw ToolCall.Failure("several services mount `\(path)`; name one as `service`")
      }
      guard let found = sources.first ?? nil else {
        throw ToolCall.Failure(
          "`\(path)` is in a data volume, in the image or outside of the project, and is not read; stack shows owner and mode of each mount"
        )
      }
      source = found
    }
    guard let name = ProjectPath.joined("", source) else {
      throw ToolCall.Failure("`\(path)` is not below the project's folder")
    }
    return name
  }

  /// The paths that a file has in containers.
  private static func targets(of name: String, _ outline: StackOutline) -> [String] {
    outline.writtenMounts.compactMap { mount in
      guard let source = mount.source, source.isEmpty || name.isWithin(source) else { return nil }
      return mount.target + (source.isEmpty ? "/" : "") + name.dropFirst(source.count)
    }
  }

  /// Whether nothing shows that a path has settings, source code or a certificate.
  private static func isData(_ name: String, _ outline: StackOutline) throws -> Bool {
    let ending = String(name.split(separator: ".").last ?? "")
    if outline.files.contains(where: { $0.path == name && $0.role != .inMountedFolder }) {
      return ["csv", "tsv", "jsonl", "dump"].contains(ending)
    }
    let targets = targets(of: name, outline)
    guard !targets.isEmpty else {
      throw ToolCall.Failure(
        "the project neither mounts nor names `\(name)`; it has \(outline.files.map(\.name).listed(max: 30))"
      )
    }
    guard !("/" + name).contains("/.") else { return true }
    if ["crt", "cer", "pem", "key", "conf", "cnf", "cfg", "ini"].contains(ending) { return false }
    let folders = Set(targets.flatMap { $0.split(separator: "/") })
    guard folders.isDisjoint(with: ["data", "uploads", "storage", "backup", "backups"]),
      !targets.contains(where: { $0.hasPrefix("/var/lib/") })
    else { return true }
    return folders.isDisjoint(with: ["etc", "conf", "conf.d", "certs"])
      && !StackFrame.fileEndings.contains(ending)
      && (!ConfigurationFile.matches(name) || ending == "json" && !folders.contains("config"))
  }

  private static func isSecret(_ name: String, _ outline: StackOutline) -> Bool {
    SecretFiles.isSecret(name) || outline.files.contains { $0.path == name && $0.isSecret }
      || targets(of: name, outline).contains {
        ProjectFile.holdsCredentials($0) || SecretFiles.isSecret($0)
      }
      || name.lowercased().split { "/._-".contains($0) }.contains {
        ["key", "keyfile", "userlist", "shadow", "acme"].contains($0)
      }
  }

  private static func status(of path: String) throws -> String {
    let file = try FileMetadata(path: path, followsLinks: false)
    let status = FileStatus(
      isFolder: file.kind == .folder, uid: file.owner, gid: file.group, mode: file.mode)
    return "\(file.kind), \(status.ownerAndMode)"
  }

  /// The dates of each certificate in a PEM text: its first two times (RFC 5280, 4.1.2.5).
  private static func validities(in text: String) -> [String] {
    text.split(separator: "-----BEGIN CERTIFICATE-----", omittingEmptySubsequences: false)
      .dropFirst().prefix(4).compactMap { block in
        let der = Array(
          Data(base64Encoded: String(block.prefix { $0 != "-" }.filter { !$0.isWhitespace }))
            ?? Data())
        let times = der.indices.compactMap { index -> String? in
          let end = der.run(from: index + 2, limit: 14, while: \.isDigit)
          let isShort = der[index...].starts(with: [0x17, 13])
          guard isShort || der[index...].starts(with: [0x18, 15]),
            end - index == (isShort ? 14 : 16)
          else { return nil }
          let century = !isShort ? "" : der[index + 2] < UInt8(ascii: "5") ? "20" : "19"
          let digits = Array(century.utf8) + der[(index + 2)..<end]
          let marks: [(Range<Int>, String)] = [
            (4..<4, "-"), (6..<6, "-"), (8..<8, "T"), (10..<10, ":"), (12..<12, ":"),
          ]
          return String(decoding: digits.replacing(ranges: marks), as: UTF8.self) + "Z"
        }
        guard times.count >= 2 else { return nil }
        let now = Date().ISO8601Format()
        return "certificate from \(times[0]) to \(times[1])"
          + (times[1] < now ? ", expired" : now < times[0] ? ", not valid yet" : "")
      }
  }
}
