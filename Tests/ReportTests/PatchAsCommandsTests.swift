import Testing

@testable import Report

@Suite struct PatchAsCommandsTests {
  private static func commands(_ lines: String...) -> String? {
    let patch = "--- a/my file.yml\n+++ b/my file.yml\n@@ -7,3 +7,3 @@\n   api:\n"
    return PatchAsCommands(patch + lines.joined(separator: "\n") + "\n") {
      $0.replacing("hunter2", with: "<password-1>").replacing("hunter3", with: "<password-2>")
    }?.text
  }

  @Test func replacesOnlyTheWordThatChanges() {
    let commands = Self.commands(
      "-URL: pg://u:hunter2@d.b:5432/db", "+URL: pg://u:hunter2@db:5432/db")
    #expect(commands == #"sed -i.bak '8s|@d\.b|@db|' 'my file.yml'"#)
  }

  @Test(arguments: [
    ("-URL: pg://u:hunter2@db", "+URL: pg://u:hunter3@db"),
    ("-URL: pg://u:hunter2@db", "+URL: pg://u:hunter2@d'b"),
    ("-URL: pg://a:hunter2@db/a", "+URL: pg://a:hunter2@db/b"),
    (" URL: x", "+KEY: hunter2"), ("-KEY: hunter2", " URL: x"),
  ])
  func givesNoneThatWouldShowASecretOrEditOtherwise(old: String, new: String) {
    #expect(Self.commands(old, new) == nil)
  }
}
