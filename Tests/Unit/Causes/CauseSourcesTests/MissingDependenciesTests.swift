import Diagnosis
import Findings
import Intake
import Testing

@testable import CauseSources

/// A failed import is compared with the manifest, the build and the mounts.
@Suite struct MissingDependenciesTests {
  private func title(_ error: String, mounts: String = "", isBuilt: Bool = true) -> String? {
    let texts = [
      "package.json":
        #"{"scripts": {"lint": "x"}, "dependencies": {"pg": "^8"}, "devDependencies": {"jest": "1"}}"#,
      "requirements.txt": "# redis\nPyYAML==6.0\npymongo\n",
    ]
    var known = Workspace.Service()
    known.modules = ["src/till/cash.py"]
    known.manifests = texts.map { path, text in
      var manifest = Manifest(path: path, text: text)
      (manifest.isBuilt, manifest.omitsDevelopment) = (isBuilt, true)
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
    ("No module named 'yaml'", "requirements.txt:2 lists it"),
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
  ])
  func aMistakeInOwnFilesIsNoDependency(error: String) { #expect(title(error) == nil) }

  @Test func aListedPackageIsHiddenOrNeverInstalled() {
    let error = "Cannot find module 'pg'"
    #expect(title(error, mounts: "'.:/app', /app/node_modules")?.hasPrefix("The mount at") == true)
    #expect(title(error, isBuilt: false)?.hasPrefix("No build installs") == true)
    // The cause file of a mount over the working folder has an edit for it.
    #expect(title(error, mounts: "'.:/app'") == nil)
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
