import ComposeFile

/// The files of a project while a patch is made: edited texts over those that were read.
struct EditedFiles {
  private let readFile: ComposeProject.FileReader
  private let files: [String]
  private let environment: [String: String]
  /// A cache of the original files; nil for a missing one.
  private var originals: [String: [UInt8]?] = [:]
  private(set) var edited: [String: [UInt8]] = [:]
  /// The project before any edit.
  let first: ComposeProject

  init(
    files: [String], environment: [String: String], environmentFiles: [String]?,
    readFile: @escaping ComposeProject.FileReader
  ) {
    self.files = files
    self.environment = environment
    self.readFile = readFile
    // A reader may unpack an archive each time, and a patch reads the project many times.
    var read: [String: [UInt8]?] = [:]
    first = ComposeProject(
      files: files, environment: environment, profiles: ["*"], environmentFiles: environmentFiles
    ) { path in
      let bytes = readFile(path)
      read[path] = .some(bytes)
      return bytes
    }
    originals = read
  }

  func bytes(_ path: String) -> [UInt8]? { edited[path] ?? original(path) }

  func original(_ path: String) -> [UInt8]? { originals[path] ?? readFile(path) }

  /// The project as the edited files give it; services of all profiles count.
  var project: ComposeProject {
    ComposeProject(
      files: files, environment: environment, profiles: ["*"],
      environmentFiles: first.environmentFiles, readFile: { bytes($0) })
  }

  func text(_ path: String) throws(EditError) -> ComposeText {
    guard let bytes = bytes(path) else { throw EditError("\(path) cannot be read") }
    return try ComposeText(path: path, bytes: bytes)
  }

  /// The file that holds a node, and the slots from its root down to that node.
  func locate(_ node: ComposeNode) throws(EditError) -> (
    text: ComposeText, trail: [ComposeText.Slot]
  ) {
    let text = try text(node.origin.file)
    guard let trail = text.trail(to: node.origin.range.lowerBound) else {
      throw EditError("\(node.origin): the place is not found again")
    }
    return (text, trail)
  }

  /// The files with more edits; nil when the edits do not fit together.
  func applying(_ edits: [String: [TextEdit]]) -> EditedFiles? {
    var next = self
    for (path, edits) in edits {
      guard let before = bytes(path), let after = TextEdit.applied(edits, to: before) else {
        return nil
      }
      next.edited[path] = after
    }
    return next
  }
}
