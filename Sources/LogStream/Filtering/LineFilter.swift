/// Decides which lines of a source are read; the others are counted.
///
/// Read are lines in which the prefilter finds something, the first ones of each container, since they
/// tell who writes and how, and its last ones in each block: they tell the time, may go on in the next
/// block, and may be a program's last words. Lines that belong to a record that is read are read with it.
final class LineFilter {
  @exclusivity(unchecked) private var prefilter: any Prefilter
  private let intake: LineIntake
  private let wholeBytes: Int
  /// The lines at hand, lent.
  @exclusivity(unchecked) private var block: ByteText?
  @exclusivity(unchecked) private var isPrepared = false
  /// Whether all lines up to the end of the block are read.
  @exclusivity(unchecked) private var isShort = true
  /// Containers that have something to report at the end of the block.
  private var touched: [ContainerLines] = []

  /// Lines without a header or an indent behind one that may matter, which may go on there.
  private static let maxFollowing = 16
  /// The maximum of lines per container that are buffered in case their record matches.
  private static let maxKept = 96
  /// The last lines of each block are read: they show the successes, which no prefilter looks for.
  ///
  /// Its containers share them, and each gets the minimum.
  private static let lastLines = 48
  private static let minLastLines = 6

  /// Creates a filter that parses the first `wholeBytes` of the source unfiltered.
  init(_ prefilter: any Prefilter, _ intake: LineIntake, wholeBytes: Int) {
    self.prefilter = prefilter
    self.intake = intake
    self.wholeBytes = wholeBytes
  }

  /// Takes the next whole lines, which begin at an offset of the input.
  func begin(_ block: ByteText, at offset: Int) {
    isShort = offset + block.count <= wholeBytes
    self.block = block
  }

  /// Takes the next line; `read` gets those that have to be read, earlier ones of the same record first.
  func take(
    _ line: FramedLine, _ source: LineSource, quiet: (SkippedLines) -> Void,
    read: (FramedLine) -> Void, _ body: (Record) -> Void
  ) {
    let container = source.container
    container.filtering.linesSeen += 1
    let isIndented = source.isIndented(line.text)
    if isReadWhole(container) || mayMatter(line, source) || source.isTorn(line) {
      if isIndented { readKept(container, from: container.filtering.recordStart, quiet, read) }
      reportQuiet(container, quiet)
      container.filtering.following = Self.maxFollowing
      read(line)
      return
    }
    if container.origin != nil {
      let mayFollow =
        isIndented || container.filtering.following > 0 && !source.beginsRecord(line.text)
      if mayFollow {
        if !isIndented { container.filtering.following -= 1 }
        read(line)
        if container.isPlainLine { container.filtering.following = 0 }
        return
      }
      intake.settle(container, body)
    }
    if container.filtering.kept.count == Self.maxKept { count(Self.maxKept / 2, container) }
    if !isIndented { container.filtering.recordStart = container.filtering.kept.count }
    container.filtering.kept.append(line)
    guard !container.filtering.isTouched else { return }
    container.filtering.isTouched = true
    touched.append(container)
  }

  /// Reads the last lines of each container, before the block goes.
  func end(quiet: (SkippedLines) -> Void, read: (FramedLine) -> Void) {
    let share = max(Self.minLastLines, Self.lastLines / max(1, touched.count))
    for container in touched {
      let last = container.filtering.kept.count - share
      readKept(container, from: min(last, container.filtering.recordStart), quiet, read)
      container.filtering.isTouched = false
      container.filtering.following = 0
    }
    touched.removeAll(keepingCapacity: true)
  }

  private func isReadWhole(_ container: ContainerLines) -> Bool {
    isShort || container.filtering.codesLevels
      || container.filtering.linesSeen <= FilteredContainer.firstLines
  }

  private func mayMatter(_ line: FramedLine, _ source: LineSource) -> Bool {
    guard line.isTerminated, line.cut == 0 else { return true }
    if !isPrepared, let block {
      prefilter.prepare(for: block)
      isPrepared = true
    }
    return prefilter.mayMatter(line.text.dropping(source.start))
  }

  private func readKept(
    _ container: ContainerLines, from start: Int, _ quiet: (SkippedLines) -> Void,
    _ read: (FramedLine) -> Void
  ) {
    let lines = container.filtering.kept.dropFirst(max(0, start))
    container.filtering.kept.removeLast(lines.count)
    reportQuiet(container, quiet)
    for line in lines { read(line) }
  }

  /// Counts the first of the lines that were kept.
  private func count(_ lines: Int, _ container: ContainerLines) {
    guard lines > 0 else { return }
    container.filtering.quiet += lines
    intake.countQuiet(container.filtering.kept.prefix(lines))
    container.filtering.kept.removeFirst(lines)
    container.filtering.recordStart = max(0, container.filtering.recordStart - lines)
  }

  private func reportQuiet(_ container: ContainerLines, _ quiet: (SkippedLines) -> Void) {
    count(container.filtering.kept.count, container)
    guard container.filtering.quiet > 0 else { return }
    quiet(
      SkippedLines(container: container.name, file: intake.file, count: container.filtering.quiet))
    container.filtering.quiet = 0
  }
}
