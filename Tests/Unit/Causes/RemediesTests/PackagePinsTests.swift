import Builds
import Docker
import Remedies
import StackModel
import Testing

/// A rebuild has moved `till` from 1.4.0 to 2.0.0.
struct PackagePinsTests {
  private static let languages = [
    "pip": "Python", "npm": "Node", "composer": "PHP", "bundler": "Ruby",
  ]

  private func correction(
    _ installer: String, _ own: [String: String], name: String = "till", hasData: Bool = false
  ) -> FileCorrection {
    let files = own.merging(["Dockerfile": "FROM debian\nCOPY . .\n"]) { given, _ in given }
    let read = { (path: String) in files[path].map { text in Array(text.utf8) } }
    let build = Build(
      Build.Options(dockerfile: "Dockerfile", context: ""),
      listing: ProjectListing(someFiles: files.keys.sorted()), readFile: read)
    let manifests = own.keys.filter { path in path != "Dockerfile" && !path.contains("lock") }
    var pins = PackagePins(
      build: build, manifests: manifests.map { path in (path, Self.languages[installer] ?? "") },
      readFile: read)
    pins.mayHoldData = hasData
    pins.hasDataMount = hasData
    let (from, to) = installer == "runtime" ? ("3.11.9", "3.12.1") : ("1.4.0", "2.0.0")
    return pins.correction(keeping: [PackageUpdate(name, from: from, to: to, installer: installer)])
  }

  private static let edits: [[String]] = [
    ["pip", "requirements.txt", "a\nTill[x]>=1 # why\n", "a\nTill[x]==1.4.0 # why\n"],
    ["pip", "requirements.txt", "a[till]\n", "a[till]\ntill==1.4.0\n"],
    ["pip", "requirements.txt", "till-extra\r\nb", "till-extra\r\nb\r\ntill==1.4.0\r\n"],
    [
      "pip", "pyproject.toml", #"dependencies = ["a[b]", "till>=1"]"#,
      #"dependencies = ["a[b]", "till==1.4.0"]"#,
    ],
    [
      "pip", "pyproject.toml", "dependencies = [\n  \"a\",\n]",
      "dependencies = [\n  \"till==1.4.0\",\n  \"a\",\n]",
    ],
    [
      "pip", "pyproject.toml", "[tool.poetry.dependencies]\ntill = \"*\"",
      "[tool.poetry.dependencies]\ntill = \"1.4.0\"",
    ],
    [
      "pip", "pyproject.toml", "[tool.poetry.dependencies]\n",
      "[tool.poetry.dependencies]\ntill = \"1.4.0\"\n",
    ],
    [
      "npm", "package.json", #"{"dependencies": {"till": "latest"}}"#,
      #"{"dependencies": {"till": "1.4.0"}}"#,
    ],
    [
      "npm", "package.json", #"{"name": "a"}"#,
      #"{"overrides": {"till@2.0.0": "1.4.0"}, "name": "a"}"#,
    ],
    [
      "composer", "composer.json", #"{"conflict": {"till": "<1.2"}, "require": {"till": "*"}}"#,
      #"{"conflict": {"till": "<1.2"}, "require": {"till": "1.4.0"}}"#,
    ],
    ["composer", "composer.json", #"{"require": {}}"#, #"{"require": {"till": "1.4.0"}}"#],
    [
      "bundler", "Gemfile", "gem 'till', '>= 1', require: false\n",
      "gem 'till', '1.4.0', require: false\n",
    ],
    ["bundler", "Gemfile", "gem 'a'\n", "gem 'a'\ngem \"till\", \"1.4.0\"\n"],
    [
      "pip", "Dockerfile", "FROM a\nRUN pip install -U till && till x\n",
      "FROM a\nRUN pip install -U till==1.4.0 && till x\n",
    ],
    [
      "apt", "Dockerfile", "FROM a\nRUN apt-get install \\\n till; b\n",
      "FROM a\nRUN apt-get install \\\n till=1.4.0; b\n",
    ],
    ["apk", "Dockerfile", "FROM a\nRUN apk add b\n", "FROM a\nRUN apk add till=1.4.0 b\n"],
  ]

  @Test(arguments: edits) func theFormerVersionIsPinned(edit: [String]) {
    let after = correction(edit[0], [edit[1]: edit[2]]).files[edit[1]] ?? []
    #expect(String(decoding: after, as: UTF8.self) == edit[3])
  }

  @Test(arguments: [
    ["requirements.txt": "till>=1 --hash=sha256:aa\n"],
    ["requirements.txt": "till @ git+https://example.com/till\n"],
    ["pyproject.toml": #"dependencies = ["till"]"#, "uv.lock": ""],
  ])
  func aCompiledListAnAddressOrALockIsNotEdited(files: [String: String]) {
    #expect(correction("pip", files).files.isEmpty)
  }

  @Test func aRangeThatComposerForbidsIsNotEdited() {
    let manifest = #"{"require": {}, "conflict": {"till": "<1.2"}}"#
    #expect(correction("composer", ["composer.json": manifest]).files.isEmpty)
  }

  @Test(arguments: [("python:3-slim", "FROM python:3.11-slim\n"), ("own/python:3", "")])
  func onlyATagThatIsKnownToExistPinsARuntime(base: String, expected: String) {
    let edited = correction("runtime", ["Dockerfile": "FROM \(base)\n"], name: "Python")
    #expect(String(decoding: edited.files["Dockerfile"] ?? [], as: UTF8.self) == expected)
  }

  @Test(arguments: [true, false]) func aPackageThatMigratesDataIsNotTakenBack(hasData: Bool) {
    let edited = correction(
      "pip", ["requirements.txt": "django\n"], name: "django", hasData: hasData)
    #expect(edited.files.isEmpty == hasData && (edited.caution != nil) == hasData)
  }
}
