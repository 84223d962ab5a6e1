import Basics
import Findings
import Foundation
import Rules
import TestSupport
import Testing

struct RuleLibraryTests {
  private static let sound = """
    title: T
    severity: info
    match: some text
    source: s
    examples: {match: [some text], no-match: [a]}
    """

  /// Calls a closure with a folder that holds these files and is removed afterwards.
  private static func withFolder(_ files: [String: String], _ body: (String) -> Void) throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    defer { try? FileManager.default.removeItem(at: folder) }
    for (name, text) in files {
      let url = folder.appending(path: name)
      try FileManager.default.createDirectory(
        at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(text.utf8).write(to: url)
    }
    body(folder.path())
  }

  @Test func takesIDsFromPathsAndLeavesCausesAside() throws {
    let files = [
      "x/deep/a.yaml": Self.sound, "x/b.yaml": Self.sound, "causes/x/c.yaml": "anything: at all",
      "README.md": "text", ".hidden/a.yaml": "[",
    ]
    try Self.withFolder(files) { folder in
      let library = RuleLibrary(folders: [folder])
      #expect(library.problems == [])
      #expect(library.signatures.map(\.id) == ["x/b", "x/deep/a"])
      #expect(library.signatures.map(\.product) == ["x", "x"])
      #expect(library.causeFiles.map(\.id) == ["x/c"])
      #expect(library.digest.count == 16)
    }
  }

  @Test func namesFilesThatNothingReads() throws {
    try Self.withFolder(["a.yaml": Self.sound, "x/b.yml": "", "x/c.yaml": "a: ["]) { folder in
      let messages = RuleLibrary(folders: [folder]).problems.map(\.message)
      #expect(messages.contains("name it .yaml"))
      #expect(messages.count == 2)
    }
    #expect(
      RuleLibrary(folders: ["/no/such"]).problems.map(\.message) == ["no such file or folder"])
  }

  @Test func laterFoldersWin() throws {
    try Self.withFolder(["x/a.yaml": Self.sound, "x/b.yaml": Self.sound]) { first in
      let other = Self.sound.replacing("title: T", with: "title: Mine")
      try? Self.withFolder(["x/a.yaml": other]) { second in
        let library = RuleLibrary(folders: [first, second])
        #expect(library.signature("x/a")?.title == "Mine")
        #expect(library.signatures.count == 2)
        #expect(library.replacements.count == 1)
        #expect(library.replacements.allSatisfy { $0.contains(" replaces ") })
        #expect(library.digest != RuleLibrary(folders: [first]).digest)
      }
    }
  }

  @Test func theDigestDependsOnContentOnly() throws {
    var digests: Set<String> = []
    for text in [Self.sound, Self.sound, Self.sound + "\n# more"] {
      try Self.withFolder(["x/a.yaml": text]) {
        digests.insert(RuleLibrary(folders: [$0]).digest)
      }
    }
    #expect(digests.count == 2)
  }

  @Test func takesBuiltInPatternsUnlessAFolderIsNamed() throws {
    try Self.withFolder(["own/x/a.yaml": Self.sound, "bin/logtriage": ""]) { root in
      let root = root.hasSuffix("/") ? String(root.dropLast()) : root
      let program = "\(root)/bin/logtriage"
      let usual = try? PatternSources(named: nil, adding: ["/more"], executable: program)
      #expect(usual?.replacement == nil && usual?.added == ["/more"])
      let own = try? PatternSources(named: "\(root)/own", executable: program)
      #expect(own?.replacement == "\(root)/own" && own?.added == [])
      #expect(throws: InvalidRequest.self) {
        try PatternSources(named: "/no/such", executable: program)
      }
    }
  }

  @Test func addsAFolderThatIsInstalledBesideTheProgram() throws {
    try Self.withFolder(["share/logtriage/Patterns/x/a.yaml": Self.sound, "bin/x": ""]) { root in
      let sources = try? PatternSources(named: nil, executable: "\(root)/bin/logtriage")
      #expect(sources?.added.count == 1)
      #expect(sources?.folders.last?.ruleFiles.map(\.file.id) == ["x/a"])
    }
  }

  @Test func holdsTheFilesOfTheFolder() {
    #expect(RuleLibrary(folders: [Repository.patterns.path()]).digest == Self.shipped.digest)
  }

  private static let shipped = RuleLibrary([.builtIn])

  private static func shipped(with id: String, _ yaml: String, isOfProject: Bool = false)
    -> RuleLibrary
  {
    let file = PatternFile(path: "mine/\(id).yaml", id: id, bytes: Array(yaml.utf8))
    return RuleLibrary([.builtIn, PatternFolder([file], isOfProject: isOfProject)])
  }

  private static let wrongPassword = "password authentication failed for user \"shop\""

  @Test func aFileAtTheFormerPathReplacesOnlyThatSignature() {
    let library = Self.shipped(with: "postgres/auth-failed", Self.sound)
    #expect(library.signature("postgres/auth-failed")?.title == "T")
    #expect(library.rules.count == Self.shipped.rules.count)
  }

  @Test func aProductFileReplacesTheAdviceAndKeepsSignaturesAndGeneralRules() {
    let library = Self.shipped(with: "products/postgres", "product: postgres\nready: [all is well]")
    #expect(library.index.messageRules.count { $0.product == "postgres" } == 1)
    #expect(library.signatures.count == Self.shipped.signatures.count)
    #expect(
      library.index.messageRules(matching: Self.wrongPassword)
        .contains { $0.role == .failure && $0.isGeneral })
  }

  @Test func aWordingFileReplacesTheGeneralRulesOfItsClass() {
    let library = Self.shipped(with: "wording/clock", "class: clock\ntitle: Mine\nsays: [too late]")
    #expect(library.classTitles[.clock] == "Mine")
    #expect(!library.index.messageRules.contains { $0.id.hasPrefix("general/clock") })
  }

  @Test func aProjectCannotReplaceASignature() {
    let library = Self.shipped(with: "postgres/auth-failed", Self.sound, isOfProject: true)
    #expect(library.signature("postgres/auth-failed")?.title != "T")
    #expect(library.problems.map { $0.message.hasPrefix("not used") } == [true])
  }
}
