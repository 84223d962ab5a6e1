import Basics

/// What a database server says before its backup: its size, and why no restore could work.
struct StoreSurvey {
  private(set) var bytes: Int = 0
  private(set) var obstacles: [String] = []

  /// Reads the output of the script `survey`.
  init(_ output: String) {
    for line in output.split(separator: "\n") {
      let fields = line.split(separator: "\t", maxSplits: 1).map(String.init)
      guard fields.count == 2 else { continue }
      if fields[0] == "bytes" { bytes = Int(fields[1]) ?? .max }
      if fields[0] == "obstacle" { obstacles.append(fields[1].shortened(to: 200)) }
    }
    obstacles = obstacles.distinct()
  }
}
