import LogImport
import LogStream
import Testing

/// A paste is taken apart, and each piece is what it is.
struct PasteTests {
  private typealias Samples = PasteSamples

  @Test(arguments: [(" 0a1b2c3d4e5f Pull complete", true), ("sold a book", false)])
  func aLongPullBehindAnotherLineIsComposeOutput(line: String, isFromCompose: Bool) {
    let lines = ["it will be ignored", " db Pulling"] + [String](repeating: line, count: 40)
    let style = PasteStyle(head: Array(lines.joined(separator: "\n").utf8))
    #expect((style?.isComposeOutput == true) == isFromCompose)
  }

  @Test(arguments: PasteSamples.withPrefixes)
  func prefixesAreFoundInAnySurroundings(_ text: String) throws {
    let pieces = try #require(Samples.pieces(text))
    #expect(pieces.map(\.content) == [.combinedLog])
    #expect(pieces.map(\.text) == [Samples.prefixed])
  }

  @Test(arguments: [
    PasteSamples.plain, PasteSamples.prefixed, PasteSamples.listing,
    "Attaching to web-1\n" + PasteSamples.prefixed + "web-1 exited with code 1\n",
    "yarn run v1.22.22\n$ node server.js\nError: boom\n",
    "No password is set. Start the image with:\n$ docker run -e PASSWORD=x shop\n",
    "2026-01-02 03:04:05 INFO answer:\n```python\nprint(1)\n```\nno route to host\n",
    "left | right\ndb-1  | not a prefix\ncache-1 | fake\n   indented\n",
    "workers:\nalpha  | idle\nbeta   | idle\n", "Starting nginx ... done\nready\n",
    "2026-01-02T03:04:05.123456789Z root@box:/# docker ps\n", "me@example.com: quota at 90 %\n",
  ])
  func aLogAloneIsNoPaste(_ text: String) {
    #expect(Samples.pieces(text) == nil)
  }

  @Test(arguments: [
    "$ docker logs shop-web-1", "me@box:~$ sudo docker logs --tail 50 -f shop-web-1 2>&1 | less",
    "[root@box shop]# podman logs shop-web-1", "me@mac shop % docker container logs shop-web-1",
    "PS C:\\shop> docker logs shop-web-1", "(venv) me@box:~/shop$ docker logs \\\n> shop-web-1",
    "➜  shop git:(main) ✗ docker logs shop-web-1", "~/shop ❯ kubectl -n a logs pod/shop-web-1",
    "docker logs shop-web-1", "me@box:~$ cat logs/shop-web-1.log",
  ])
  func theCommandNamesTheContainer(_ prompt: String) throws {
    let pieces = try #require(Samples.pieces(prompt + "\n" + Samples.plain))
    #expect(pieces.map(\.content) == [.log(container: "shop-web-1")])
    #expect(pieces.map(\.text) == [Samples.plain])
  }

  @Test func aSubstitutionNamesNoContainer() {
    let pieces = Samples.pieces("$ docker logs $(docker ps -q)\n" + Samples.plain)
    #expect(pieces?.map(\.content) == [.log(container: nil)])
  }

  @Test func whatAContainerPrintsIsNoCommand() {
    let log = "$ node server.js\ndb-1  | not a prefix\n"
    #expect(Samples.pieces("$ docker logs web\n" + log)?.map(\.text) == [log])
  }

  @Test(arguments: [("$ docker ps\n", "$ docker compose logs\n"), ("", "")])
  func aListingBeforeLogsIsAPieceOfItsOwn(_ first: String, _ second: String) {
    let pieces = Samples.pieces(first + Samples.listing + second + Samples.prefixed)
    #expect(pieces?.map(\.content) == [.document, .combinedLog])
    #expect(pieces?.map(\.text) == [Samples.listing, Samples.prefixed])
  }

  @Test func theOutputOfOtherToolsIsNoLog() {
    let text = "me@box:~$ cat notes\nERROR disk full\nme@box:~$ docker logs web\nready\n"
    #expect(Samples.pieces(text)?.map(\.content) == [.document, .log(container: "web")])
  }

  @Test func errorsOfComposeAreKeptApartFromItsProgress() {
    let error =
      "Error response from daemon: Bind for 0.0.0.0:80 failed: port is already allocated\n"
    let pieces = Samples.pieces("$ docker compose up\n Container shop-web-1  Starting\n" + error)
    #expect(pieces?.map(\.content) == [.messages])
    #expect(pieces?.map(\.padded) == [Array(("\n\n" + error).utf8)])
  }

  @Test func theStepsOfAFailedBuildAreKept() {
    let build = "#5 0.4 /bin/sh: pip: not found\nfailed to solve: exit code: 127\n"
    #expect(Samples.pieces("$ docker compose build\n" + build)?.map(\.text) == [build])
  }

  @Test(arguments: ["yaml", ""])
  func aFencedComposeFileIsADocument(_ language: String) {
    let file = "services:\n  web:\n    image: shop\n"
    let pieces = Samples.pieces("My file:\n```\(language)\n\(file)```\nThanks\n")
    #expect(pieces?.map(\.content) == [.document])
    #expect(pieces?.map(\.text) == [file])
  }

  @Test func fencedCodeIsALogOnlyIfItLooksLikeOne() {
    let text = "See:\n```python\nraise OSError('full')\n```\n```python\n\(Samples.plain)```\n"
    #expect(Samples.pieces(text)?.map(\.content) == [.document, .log(container: nil)])
  }

  @Test func aLogBetweenParagraphsOfProseIsRead() {
    let text = "### Logs\nThe disk is not full.\n\n\(Samples.plain)\nNo space left? No.\n"
    #expect(Samples.pieces(text, path: "issue.md")?.map(\.text) == [Samples.plain])
  }

  @Test func textOnTheLinesOfAFenceBelongsToIt() {
    let pieces = Samples.pieces("I get:\n```connect: no route\nexiting now```\nWhy?\n")
    #expect(pieces?.map(\.text) == ["connect: no route\nexiting now\n"])
  }

  @Test func aJobWithoutContainersIsReadAsOneLog() {
    let text = "##[group]Run npm start\nnpm start\n##[endgroup]\n" + Samples.plain
    #expect(Samples.pieces(text)?.map(\.text) == [Samples.plain])
  }

  @Test func linesKeepTheirNumbersInTheFile() throws {
    let piece = try #require(Samples.pieces(Samples.issue)?.first)
    var lines: [Int] = []
    try LogReader().read(from: piece.source()) { lines.append($0.line) }
    #expect(lines == [6])
  }

  @Test func aLargePasteBecomesOneCombinedLog() throws {
    let bytes = Array(("$ ls\nshop\n$ docker logs db\nready\n" + Samples.session).utf8)
    let form = SavedForm(logsOf: try #require(PasteStyle(head: bytes)), container: "paste")
    let text = try form.lines(of: MemorySource(bytes)).bytes(limit: .max)
    #expect(String(decoding: text, as: UTF8.self) == "db  | ready\n" + Samples.prefixed)
  }
}
