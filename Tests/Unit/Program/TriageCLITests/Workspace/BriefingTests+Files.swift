import Analysis
import Foundation
import TestSupport
import Testing

/// Which files a briefing may quote or be asked for, and how much of them.
extension BriefingTests {
  @Test func secretsUnderInnocentNamesAreHidden() throws {
    try project.save(
      "vars", "DB_HOST=ledger\nMOTTO=correct horse staple\nPET=otter\n# was: walrus\n")
    try project.save(
      "api/tools.py",
      "def need(name):\n    return table[name]\nblue = 'q8Zr41LmXw07Tk'\nsay('correct horse staple')\n"
    )
    try project.save("api/package.json", "{\"colour\": \"9f3b7c1d5e2a48069f3b7c1d5e2a4806\"}\n")
    let text = try prompt()
    #expect(
      ["DB_HOST=ledger", "PET=<", "blue = '<", "\"colour\""].allSatisfy(text.contains), "\(text)")
    #expect(
      !["horse", "otter", "walrus", "q8Zr", "9f3b"].contains(where: text.contains), "\(text)")
  }

  @Test func aKeyThatBeginsAboveTheExcerptIsHidden() throws {
    let body = String(repeating: "plainlettersofthekey\n", count: 40)
    try project.save(
      "api/sign.py",
      "K = '''-----BEGIN PRIVATE KEY-----\n\(body)-----END PRIVATE KEY-----'''\nuse('tariff_zone')\n"
    )
    let text = try prompt()
    #expect(text.contains("use('tariff_zone')") && !text.contains("plainletters"), "\(text)")
  }

  @Test func neitherALogNorARequestReachesAClosedFile() throws {
    let closed = [
      "../other/a.py", ".ssh/id_rsa", "api/local.py", "api/private/b.py", "api/data/rows.json",
      "api/secrets.py", "api/.npmrc",
    ]
    for path in closed { try project.save(path, "tariff_zone = marmot\n") }
    try project.save(".gitignore", "local.*\n**/private/\n")
    try project.shell("ln -s ../../other/a.py api/link.py && ln -s ../../other api/linked")
    let named =
      closed + ["api/link.py", "api/linked/a.py", "~/.ssh/id_rsa", project.path + "/../other/a.py"]
    let log = Self.trace + " in " + named.joined(separator: " ")
    for requested in [named, named.reversed()] {
      let text = try prompt(log, adding: requested)
      #expect(text.contains("def need") && !text.contains("marmot"), "\(text)")
    }
  }

  @Test func aFrameInAVeryLongSourceFileIsQuoted() throws {
    let filler = String(repeating: "# " + String(repeating: "-", count: 98) + "\n", count: 3000)
    try project.save("api/tools.py", "def need(name):\n    return table[name]\n" + filler)
    #expect(try prompt().contains("def need(name):"))
  }

  @Test func loginCodeInATraceIsNotHidden() throws {
    let code = #"return {"access_token": create_token(user.id)}"#
    try project.save("api/tools.py", "def need(name):\n    \(code)\n")
    #expect(try !prompt(Self.trace.replacing("return table[name]", with: code)).contains("<token"))
  }

  @Test func aRequestedFileIsShown() throws {
    try project.save("api/far.py", "far = away\n")
    #expect(try prompt(adding: ["api/far.py"]).contains("far = away"))
  }

  @Test(arguments: [
    ("`api/far.py:40-41`", "lines 40-41 (requested)"),
    ("api/far.py, lines 40 to 41", "lines 40-41 (requested)"),
    ("/app/far.py#L40-L41", "lines 40-41 (requested)"),
    ("far.py (to see the rest)", "lines 1-90 (requested)"),
    ("api/shop.py api/far.py", "lines 1-90 (requested)"), ("api/Old Stock/a.py", "barley"),
    ("the README", "Run make"), ("api/", "holds Dockerfile, Old Stock/, far.py"),
    ("web/far.py", "does not exist. The project has api/far.py"), (".env", ".env does not exist"),
    ("api/mine.py", "withheld because git ignores it"),
    ("uploads/", "withheld because it may hold data"),
    ("../nothing.py", "withheld because it is a link, or outside"),
  ])
  func aRequestGetsWhatItNamesOrTheReason(request: String, reply: String) throws {
    try project.save("api/far.py", String(repeating: "far = away\n", count: 90))
    for path in ["api/Old Stock/a.py", "api/mine.py", "uploads/a.png"] {
      try project.save(path, "barley\n")
    }
    try project.save("README.md", "Run make\n")
    try project.save(".gitignore", "mine.py\n")
    let text = try prompt(adding: [request])
    #expect(text.contains(reply), "\(text)")
  }

  @Test(arguments: [(24_000, true), (8000, false)])
  func aRequestedFileIsWholeOrSaysWhereItContinues(budget: Int, isWhole: Bool) throws {
    try project.save(
      "api/far.py", String(repeating: "far = away + further + furthest\n", count: 450))
    let text = try prompt(adding: ["api/far.py"], budget: budget)
    #expect(
      text.contains("lines 1-450") == isWhole && text.contains("-450 did not fit") != isWhole,
      "\(text)")
  }

  @Test(arguments: [24_000, 48_000])
  func theBudgetIsUsedAndFurtherFilesAreNamed(budget: Int) throws {
    for number in 1...60 {
      try project.save(
        "api/part\(number).py",
        String(repeating: "price = tariff * distance + surcharge\n", count: 30))
    }
    let text = try prompt(budget: budget)
    #expect((budget * 9 / 10...budget).contains(text.utf8.count) && text.contains("## Other files"))
  }
}
