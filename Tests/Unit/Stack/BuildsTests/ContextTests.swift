import Builds
import Foundation
import TestSupport
import Testing

/// The ignore file and `COPY` decide which file of the project is where in the image.
struct ContextTests {
  private static let files = [
    "a.txt", "b.log", "run.sh", "src/a.txt", "src/main.js", "src/lib/c.log", "src/lib/d.js",
    "docs/e.md", "docs/src/f.js",
  ]

  private static func copied(by dockerfile: String, ignoring rules: String = "") -> [String: String]
  {
    let texts = ["Dockerfile": dockerfile, ".dockerignore": rules]
    let build = Build(
      Build.Options(dockerfile: "Dockerfile", context: ""),
      listing: ProjectListing(someFiles: files)
    ) { path in
      texts[path].map { text in Array(text.utf8) }
    }
    return build?.image?.files.mapValues(\.source) ?? [:]
  }

  @Test(arguments: [
    ("*.log", "b.log", true), ("*.log", "src/b.log", false), ("**/*.log", "src/lib/c.log", true),
    ("/src/", "src/lib/d.js", true), ("src", "docs/src/f.js", false), ("src", "src2", false),
    ("src\n!src/lib", "src/lib/d.js", false), ("!src/lib\nsrc", "src/lib/d.js", true),
    ("[a-c].t?t", "a.txt", true), ("[^a].txt", "a.txt", false), ("# a.txt", "a.txt", false),
  ])
  func theLastMatchingRuleDecides(rules: String, path: String, isExcluded: Bool) {
    #expect((IgnoreFile(path: "", Array(rules.utf8)).rule(excluding: path) != nil) == isExcluded)
  }

  @Test(arguments: [
    ("COPY src/lib .", ["/app/c.log", "/app/d.js"]), ("COPY run.sh start", ["/app/start"]),
    ("COPY run.sh bin/", ["/app/bin/run.sh"]), ("COPY run.sh /app", ["/app/run.sh"]),
    ("COPY src/*.js a.txt ./", ["/app/a.txt", "/app/main.js"]), ("COPY run.sh $HOME/", []),
    ("COPY --parents src/main.js ./", []),
    ("COPY run.sh .\nFROM scratch\nCOPY --from=0 /app /srv", ["/srv/run.sh"]),
  ])
  func aCopyPutsFilesWhereDockerDoes(steps: String, paths: [String]) {
    #expect(Self.copied(by: "FROM scratch\nWORKDIR /app\n" + steps).keys.sorted() == paths)
  }

  @Test(arguments: [
    ("src", ProjectListing.Presence.folder), ("src/x", .absent), ("vendor/x", .unknown),
  ])
  func aPathBelowAnUnvisitedFolderIsUnknown(path: String, presence: ProjectListing.Presence) {
    var listing = ProjectListing(someFiles: Self.files)
    listing.unvisited = ["vendor"]
    #expect(listing.presence(of: path) == presence)
  }

  @Test(
    .enabled(
      if: ProcessInfo.processInfo.environment["LOGTRIAGE_BUILDS_ON_ENGINE"] != nil,
      ".ci/run all builds these projects"),
    .serialized, arguments: 0..<UInt64(40))
  func theEngineBuildsTheSameImage(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    func pick(_ choices: String...) -> String { choices.randomElement(using: &random) ?? "" }
    let rules = (0..<3).map { _ in
      pick(
        "*.log", "**/*.log", "*/a.txt", "src/lib", "!src/lib/d.js", "docs/**/*.js", "!**/c.log",
        "/docs/", "?.txt", "**/lib")
    }.joined(separator: "\n")
    let steps = (0..<3).map { number in
      let source = pick(
        ".", "src", "./src/", "run.sh", "src/*", "*.sh", "s?c", "src/main.js", "../run.sh")
      let destination = pick(
        ".", "./", "/app", "to\(number)/", "../up/", "$TO/",
        source.contains("*") ? "/" : "name\(number)")
      return pick("", "", "WORKDIR sub\n")
        + pick("COPY \(source) \(destination)", "ADD [\"\(source)\", \"\(destination)\"]")
    }
    let last = pick("", "FROM first\nCOPY run.sh .", "FROM scratch\nCOPY --from=first /app /final")
    let dockerfile = (["FROM scratch AS first", "ARG TO=/given", "WORKDIR /app"] + steps + [last])
      .joined(separator: "\n")
    let folder = try TemporaryFolder()
    for file in Self.files { try folder.write("context/" + file, file + "\n") }
    try folder.write("Dockerfile", dockerfile)
    try folder.write("Dockerfile.dockerignore", rules)
    try #require(
      try folder.shell(
        "docker build -q -f Dockerfile -o image context && cd image && { grep -r . > ../found; true; }"
      ) == 0, "\(dockerfile)")
    let found = try String(contentsOfFile: folder.path + "/found", encoding: .utf8).split(
      separator: "\n"
    ).map { line in "/" + line }
    let expected = Self.copied(by: dockerfile, ignoring: rules).map { target, source in
      "\(target):\(source)"
    }
    #expect(Set(found) == Set(expected), "\(dockerfile)\n\(rules)")
  }
}
