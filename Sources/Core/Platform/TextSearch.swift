import CLibrary

extension String {
  /// The first lines that have a text, with their numbers from 1 (`strstr`); a zero byte ends the search.
  package func lines(containing part: String, limit: Int) -> [(number: Int, text: String)] {
    withCString { start in
      var found: [(number: Int, text: String)] = []
      var line = start
      var number = 1
      while found.count < limit, let match = strstr(line, part) {
        while let end = strchr(line, 0x0A), end < match {
          line = UnsafePointer(end + 1)
          number += 1
        }
        let length = Int(strcspn(line, "\n"))
        let bytes = UnsafeRawBufferPointer(start: line, count: length)
        found.append((number, String(decoding: bytes, as: UTF8.self)))
        guard line[length] != 0 else { break }
        line += length + 1
        number += 1
      }
      return found
    }
  }

  /// Whether the text has a zero byte, as binary files do.
  package var hasZeroByte: Bool { withCString { start in strlen(start) } < utf8.count }

  /// Whether a path matches a pattern with `*`, `?` and `[a-z]` (`fnmatch`).
  package func matches(glob pattern: String, crossesFolders: Bool = false) -> Bool {
    fnmatch(pattern, self, crossesFolders ? 0 : FNM_PATHNAME) == 0
  }
}
