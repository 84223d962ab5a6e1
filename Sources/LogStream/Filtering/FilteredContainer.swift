/// The state that a `LineFilter` keeps for one container.
struct FilteredContainer {
  var linesSeen = 0
  /// Whether it writes levels as letters or numbers, which a prefilter cannot search for.
  var codesLevels = false
  /// Whether its first lines are still being parsed to detect such levels.
  var isNew: Bool { (1...Self.firstLines).contains(linesSeen) && !codesLevels }
  /// The number of first lines of each container that are parsed to detect its product and format.
  static let firstLines = 256

  /// How many more lines without a header may continue the last parsed record.
  var following = 0
  /// The last skipped lines, borrowed from the block, in case a later line of their record matches.
  var kept: [FramedLine] = []
  /// The index of the last unindented line in `kept`.
  var recordStart = 0
  /// The number of skipped lines not yet reported.
  var quiet = 0
  /// Whether there is something to report at the end of the block.
  var isTouched = false
}
