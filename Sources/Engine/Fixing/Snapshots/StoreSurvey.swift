import Basics

/// What a running server says before its snapshot; `backups.yaml` describes the lines.
struct StoreSurvey {
  private(set) var obstacles: [String] = []
  /// The paths in its container that hold data.
  private(set) var paths: [String] = []
  /// Whether all of its data survives a power cut.
  private(set) var allowsPause: Bool = false
  /// What would not survive one.
  private(set) var stopReasons: [String] = []
  /// Whether it was asked for its replicas and its primary.
  private(set) var knowsReplicas: Bool = false
  /// Whether it holds nothing that could be lost.
  private(set) var isEmpty: Bool = false

  init(_ output: String) {
    for line in output.split(separator: "\n") {
      let fields = line.split(separator: "\t", maxSplits: 1).map(String.init)
      switch (fields.first, fields.dropFirst().first) {
      case ("obstacle", let reason?): obstacles.append(reason.shortened(to: 200))
      case ("path", let path?) where path.hasPrefix("/"):
        paths.append("/" + path.split(separator: "/").joined(separator: "/"))
      case ("stop", let reason?): stopReasons.append(reason.shortened(to: 200))
      case ("pause", nil): allowsPause = true
      case ("answered", nil): knowsReplicas = true
      case ("empty", nil): isEmpty = true
      default: continue
      }
    }
    obstacles = obstacles.distinct()
  }
}
