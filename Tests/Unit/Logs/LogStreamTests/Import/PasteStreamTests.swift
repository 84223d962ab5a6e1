import LogImport
import LogStream
import Testing

/// What `watch -` gets is taken apart as it arrives.
struct PasteStreamTests {
  private static func passed(_ chunks: [String]) -> (text: String, stream: PasteStream) {
    var stream = PasteStream()
    var bytes: [UInt8] = []
    for chunk in chunks { bytes += Array(chunk.utf8).withUnsafeBytes { stream.pass(ByteText($0)) } }
    bytes += stream.finish()
    return (String(decoding: bytes, as: UTF8.self), stream)
  }

  @Test(arguments: PasteSamples.withPrefixes)
  func onlyTheLinesOfContainersPass(_ text: String) {
    let (passed, stream) = Self.passed([text])
    #expect(passed == PasteSamples.prefixed)
    #expect(stream.hasPrefixes)
  }

  @Test(arguments: [PasteSamples.session, PasteSamples.actions, PasteSamples.gitLab])
  func chunksMayEndAnywhere(_ text: String) {
    #expect(Self.passed(text.unicodeScalars.map(String.init)).text == PasteSamples.prefixed)
  }

  @Test(arguments: [
    "hello\n", "2026-01-02T03:04:05Z hello\n", "{\"msg\":\"x\"}\n", "Starting server ...\n",
    "$ node server.js\n", "Pulling new orders...\n", "Started Pulling\n",
    "[pod/web-0/web] hello\n", PasteSamples.plain,
  ])
  func anyOtherLogPassesAsItIs(_ text: String) {
    let (passed, stream) = Self.passed([text])
    #expect(passed == text)
    #expect(!stream.hasPrefixes)
  }

  @Test func theLastLineNeedsNoLineFeed() {
    #expect(Self.passed(["no line end"]).text == "no line end\n")
  }

  @Test(arguments: [
    "dependency failed to start: container shop-db-1 is unhealthy\n",
    "service \"migrate\" didn't complete successfully: exit 1\n",
    "external volume \"data\" not found\n",
    "failed to resolve reference \"docker.io/library/a:x\": docker.io/library/a:x: not found\n",
  ])
  func errorsOfComposeAreKept(_ error: String) {
    let (passed, stream) = Self.passed([" Container shop-db-1  Waiting\n", error])
    #expect(passed.isEmpty)
    #expect(stream.messages == Array(error.utf8))
  }

  @Test func aReaderFindsPrefixesBehindPlainLines() {
    let reader = LogReader(options: .init(isLive: true))
    var containers: [String?] = []
    for line in ["make: starting\n", "web-1  | ready\n"] {
      if line.contains("|") { reader.expectComposePrefixes() }
      Array(line.utf8).withUnsafeBytes { reader.consume(ByteText($0)) { _ in } }
      reader.flush { containers.append($0.container) }
    }
    #expect(containers == [nil, "web-1"])
  }

  @Test(arguments: [
    " Image nginx Pulling \n 0a1b2c3d4e5f Pulling fs layer 0B\n Image nginx Pulled \n",
    " web Pulling \n 0a1b2c3d4e5f Downloading [==>   ]  1.2MB/9MB\n web Pulled \n",
    "Pulling web (nginx:1)...\nCreating shop_web_1 ... done\n",
  ])
  func aStartThatPullsIsComposesFromItsFirstPrefix(_ pull: String) {
    let (passed, stream) = Self.passed([pull, "Attaching to web-1\n", "web-1  | ready\n"])
    #expect(passed == "web-1  | ready\n")
    #expect(stream.hasPrefixes && stream.messages.isEmpty)
  }

  @Test(arguments: [" Image nginx:x Pulling \n", " web Pulling \n", ""])
  func aPullThatFailsIsAMessageOfCompose(_ pull: String) {
    let error = "Error response from daemon: manifest for nginx:x not found: manifest unknown\n"
    let (passed, stream) = Self.passed([pull, error])
    #expect(passed.isEmpty)
    #expect(stream.messages == Array(error.utf8))
  }
}
