import Testing

/// A failed import is either a missing package or a module of the project, and never both.
struct OwnModuleTests {
  @Test(arguments: [("flask", true), ("PyYAML", false)])
  func aFolderIsTheModuleUnlessAListedPackageProvidesIt(package: String, isCopied: Bool) throws {
    let project = try MadeProject("services: {api: {build: ., image: 'shop:1'}}")
    try project.save(
      "Dockerfile",
      "FROM python:3.12\nWORKDIR /app\nCOPY main.py requirements.txt ./\nCMD python main.py\n")
    try project.save("requirements.txt", package + "\n")
    try project.save("main.py", "import yaml\n")
    try project.save("yaml/reader.py", "")
    try project.add("api", exit: 1, log: "ModuleNotFoundError: No module named 'yaml'")
    let report = project.report()
    #expect(report.contains("COPY yaml") == isCopied, "\(report)")
  }
}
