import Places
import Testing

/// The mistake often lies in a file that the failing one imports.
struct ImportedFilesTests {
  private func imports(_ line: String, in file: String) -> [String] {
    let paths = [file, "api/lib/rates.js", "api/lib/rates.py", "api/rates.h"]
    return ProjectSources(paths: paths) { _ in line }.files(importedBy: file)
  }

  @Test(arguments: [
    ("api/a.js", #"const rates = require("./lib/rates");"#, "api/lib/rates.js"),
    ("api/web/a.js", "import { rate } from '../lib/rates.js'", "api/lib/rates.js"),
    ("api/a.py", "from lib.rates import rate", "api/lib/rates.py"),
    ("api/a.c", #"#include "rates.h""#, "api/rates.h"),
  ])
  func anOwnFileIsFound(file: String, line: String, imported: String) {
    #expect(imports(line, in: file) == [imported])
  }

  @Test(arguments: [
    ("api/a.js", #"const rates = require("rates");"#),
    ("api/a.js", #"console.log("./lib/rates")"#), ("api/a.py", "from bank.rates import rate"),
    ("api/a.c", "#include <rates.h>"),
  ])
  func aPackageOrATextOfTheSameNameIsNot(file: String, line: String) {
    #expect(imports(line, in: file).isEmpty)
  }
}
