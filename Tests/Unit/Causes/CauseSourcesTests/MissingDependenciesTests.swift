import Builds
import Diagnosis
import Findings
import Intake
import Testing

@testable import CauseSources

/// A failed import is compared with the manifest, the build and the mounts.
struct MissingDependenciesTests {
  private static let installing = "RUN npm ci --omit=dev; pip3 install .; bundle; composer i"

  private func title(
    _ error: String, mounts: String = "", dockerfile: String = Self.installing, builtAt: Int? = nil
  ) -> String? {
    let texts = [
      "package.json":
        #"{"scripts": {"lint": "x"}, "dependencies": {"pg": "^8"}, "devDependencies": {"jest": "1"}}"#,
      "requirements.txt": "# redis\nPyYAML==6.0\npymongo\n",
      "Gemfile": "# gem 'redis'\ngem 'puma'\n  gem \"mini-magick\", '~> 4'\n",
      "composer.json": "{}",
      "go.mod": "module shop.test/till\nrequire (\n\tlib.test/pq v1.2.0\n)\n",
    ]
    var known = Workspace.Service()
    known.imageTime = builtAt.map(SourceStack.time)
    known.modules = ["src/till/cash.py"]
    known.manifests = texts.map { path, text in
      var manifest = Manifest(path: path, text: text)
      manifest.note(dockerfile: Dockerfile(Array(dockerfile.utf8)))
      manifest.saved = SourceStack.time(50)
      return manifest
    }
    var stack = SourceStack("api: {build: ., volumes: [\(mounts)]}")
    stack.workspace?.services["api"] = known
    stack.fail("api", error)
    return stack.causes { MissingDependencies(stack: $0) }.first
  }

  @Test(arguments: [
    ("Cannot find module 'lint'", "is not in package.json"),
    ("Cannot find module 'pg/lib'", "The image lacks pg"),
    ("Cannot find module 'jest'", "only for development"),
    ("No module named 'redis'", "is not in requirements.txt"),
    ("No module named 'yaml'", "requirements.txt:2 asks for"),
    ("cannot load such file -- redis (LoadError)", "is not in Gemfile"),
    ("cannot load such file -- mini_magick (LoadError)", "Gemfile:3 asks for"),
    ("Could not find net-ssh-7.1.0, a-1.0 in locally installed gems", "image lacks net-ssh,"),
    ("Failed opening required '/app/vendor/autoload.php'", "image lacks the packages"),
    ("no required module provides package lib.test/pqx; to add it:", "is not in go.mod"),
    ("No module named 'till'", "own module till"),
    (
      "cannot import name 'X' from 'pymongo.cursor' (/lib/site-packages/c.py)",
      "version of pymongo has no X"
    ),
  ])
  func theManifestDecides(error: String, words: String) {
    #expect(title(error)?.contains(words) == true)
  }

  @Test(arguments: [
    "Cannot find module './cart'", "Cannot find module '@/cart'", "No module named 'till.gone'",
    "cannot import name 'X' from 'till' (/app/till.py)",
    "cannot load such file -- /app/till (LoadError)", "Failed opening required 'till.php'",
    "no required module provides package shop.test/till/gone; to add it:",
  ])
  func aMistakeInOwnFilesIsNoDependency(error: String) { #expect(title(error) == nil) }

  @Test(arguments: [
    ("module 'pymongo' has no attribute 'Connection'", true),
    ("module 'yaml' has no attribute 'gone'", false),
    ("'Cart' object has no attribute 'sum'", false),
    ("module 'pymongo' has no attribute 'erors'. Did you mean: 'errors'?", false),
  ])
  func onlyAnUnpinnedPackageMayHaveLostAnAttribute(error: String, hasMoved: Bool) {
    #expect((title("AttributeError: " + error) != nil) == hasMoved)
  }

  @Test func aListedPackageIsHiddenOrNeverInstalled() {
    let error = "Cannot find module 'pg'"
    #expect(title(error, mounts: "'.:/app', /app/node_modules")?.hasPrefix("The mount at") == true)
    #expect(title(error, dockerfile: "# npm ci\nCOPY . .")?.hasPrefix("No build installs") == true)
    #expect(title(error, mounts: "'.:/app'")?.hasPrefix("The mount at /app") == true)
    #expect(title(error, mounts: "'./src:/app/src'")?.hasPrefix("The image") == true)
  }

  @Test(arguments: [(40, "The image lacks"), (60, "The image is newer")])
  func theSameBuildRepairsOnlyAnOlderImage(builtAt: Int, start: String) {
    #expect(title("No module named 'yaml'", builtAt: builtAt)?.hasPrefix(start) == true)
  }

  @Test(arguments: [
    "[project]\nname = \"shop\"\ndependencies = [\n  \"flask>=3\",\n]\n[tool.ruff]\nfix = true",
    "[tool.poetry]\nname = \"shop\"\n\n[tool.poetry.dependencies]\nflask = \">=3\"",
  ])
  func aProjectFileListsOnlyItsDependencies(text: String) {
    #expect(
      Manifest(path: "pyproject.toml", text: text).entries.map { $0.name + $0.version } == [
        "flask>=3"
      ])
  }

  @Test func anAddressWithALoginIsNotKept() {
    #expect(
      !"\(Manifest(path: "requirements.txt", text: "till @ https://u:Kx93pw@h/t.whl"))".contains(
        "Kx93"))
  }
}
