import Testing

@testable import Docker

/// Versions are read from the output of a build, and from the files, labels and variables of an image.
struct ImageContentsTests {
  private func packages(reportedBy line: String) -> [String] {
    var contents = ImageContents()
    contents.take(reported: line)
    return names(in: contents)
  }

  private func names(in contents: ImageContents) -> [String] {
    contents.versions.flatMap { installer, packages in
      packages.map { name, version in "\(installer) \(name) \(version)" }
    }.sorted()
  }

  @Test(arguments: [
    ("gem install till", ["bundler till 1.5"]), ("python -m pip install till", ["pip till 1.5"]),
    ("pip install a && gem install till", []), ("./prepare.sh", []),
  ])
  func theCommandTellsInstallersWithTheSameWordsApart(command: String, expected: [String]) {
    var contents = ImageContents()
    contents.take(reported: "Successfully installed till-1.5", by: command)
    #expect(names(in: contents) == expected)
  }

  @Test(arguments: [
    ("Successfully installed typing_extensions-4.1.0", "pip typing-extensions 4.1.0"),
    (
      "Requirement already satisfied: Till>=1 in /lib (from shop->-r a.txt (line 1)) (1.5)",
      "pip till 1.5"
    ),
    ("+ till==0.28.0", "pip till 0.28.0"),
    ("- Installing till (2.1.0)", "pip till 2.1.0"),
    ("• Installing till (2.1.0)", "pip till 2.1.0"),
    ("- Updating till (1.0 -> 2.1.0)", "pip till 2.1.0"),
    ("Setting up libssl3:amd64 (3.0.11-1~deb12u2) ...", "apt libssl3 3.0.11-1~deb12u2"),
    ("( 2/14) Installing curl (8.5.0-r0)", "apk curl 8.5.0-r0"),
    ("(1/2) Upgrading musl (1.2.4-r1 -> 1.2.5-r0)", "apk musl 1.2.5-r0"),
    ("- Installing shop/till (v3.5.0): Extracting archive", "composer shop/till 3.5.0"),
    ("Installing nokogiri 1.16.0 (x86_64-linux)", "bundler nokogiri 1.16.0"),
  ])
  func anInstallerReportsAPackage(line: String, expected: String) {
    #expect(packages(reportedBy: line) == [expected])
  }

  @Test(arguments: [
    "Installing collected packages: till, shop", "Using cached till-1.0-py3-none-any.whl (8 kB)",
    "- Installing shop/till (dev-main 1a2b3c): Cloning", "added 61 packages in 2s",
    "Successfully installed till-1.0;reboot", "- till==0.27.0",
  ])
  func otherLinesReportNone(line: String) {
    #expect(packages(reportedBy: line) == [])
  }

  @Test(arguments: [
    (
      "pip",
      "Name: Till\nVersion: 2.0\nRequires-Dist: coin>=1 ; extra == 'a'\n\nName: other\nVersion: 9\n"
    ),
    ("apt", "Package: till\nVersion: 2.0\nDepends: coin (>= 1), libc6\n"),
    ("apk", "P:till\nV:2.0\nD:coin>=1\n"),
    ("bundler", "GEM\n  specs:\n    till (2.0-x86_64-linux)\n      coin (~> 1.0)\n"),
    ("composer", #"{"packages":[{"name":"till","version":"v2.0","require":{"coin":"^1"}}]}"#),
    (
      "npm",
      #"{"packages":{"node_modules/till":{"version":"2.0","dependencies":{"coin":"^1"}},"node_modules/a/node_modules/till":{"version":"1.0"}}}"#
    ),
  ])
  func aFileListsAPackageAndWhatItNeeds(name: String, text: String) throws {
    var contents = ImageContents()
    let installer = try #require(Installer.all.first { known in known.name == name })
    contents.take(list: Array(text.utf8)[...], of: installer)
    #expect(names(in: contents) == ["\(name) till 2.0"] && contents.users?["coin"] == ["till"])
  }

  @Test func aPackageThatOneListLacksIsNoUpdate() {
    var (old, new) = (ImageContents(), ImageContents())
    old.take(reported: "Successfully installed a-1.0 b-1.0 c-1.0")
    new.take(reported: "Successfully installed a-2.0 b-1.0 d-1.0")
    #expect(new.updates(since: old).map(\.phrase) == ["a from 1.0 to 2.0"])
  }

  @Test(arguments: [
    ("postgres", "PG_VERSION=16.4-1.pgdg120+2", "16.4"),
    ("mariadb", "MARIADB_VERSION=1:11.4.2+maria~ubu2404", "11.4.2"),
    ("own/my-redis", "REDIS_VERSION=7.2.5", "7.2.5"),
    ("own/shop", "PYTHON_VERSION=3.12.1", nil), ("redis", "REDIS_VERSION=latest", nil),
  ])
  func onlyTheVariableOfTheImagesOwnProgramIsItsVersion(
    image: String, variable: String, version: String?
  ) {
    #expect(ImageVersion.of(image, labels: [:], variables: [variable]) == version)
  }

  @Test(arguments: [("Shop", "2.7.1"), ("ubuntu", nil)])
  func theLabelOfABaseImageIsNoVersion(title: String, version: String?) {
    let labels = [ImageVersion.titleLabel: title, "org.opencontainers.image.version": "v2.7.1"]
    #expect(ImageVersion.of("own/shop", labels: labels, variables: []) == version)
  }
}
