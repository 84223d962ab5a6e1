import LogStream

/// All matches of one signature in one service, counted or still undecided.
struct SignatureTally: Sendable {
  /// What a rate or a sequence remembers of one container's part of one source.
  struct Run: Sendable {
    /// The container as the source names it.
    let container: String
    let source: String
    var rate: RateRun?
    var sequence: SequenceRun?
  }

  var sure = Tally()
  /// Matches of a signature with a version range in records that state no version.
  var unsure = Tally()
  var runs: [Run] = []

  /// Takes a match.
  mutating func add(
    _ captures: [Capture], of entry: CompiledSignature, _ record: Record, container: String,
    source: String, isUnsure: Bool
  ) {
    func sample() -> MatchSample {
      MatchSample(captures, of: entry, record, source: source, isUnsure: isUnsure)
    }
    if let rate = entry.signature.rate {
      guard let time = record.time else { return }
      let run = indexOfRun(container, source)
      if runs[run].rate == nil { runs[run].rate = RateRun() }
      if runs[run].rate?.continueRun(at: time, rate: rate) == true {
        update(isUnsure: isUnsure) { $0.add(captures, of: entry, record, source: source) }
      } else {
        count(runs[run].rate?.add(sample(), rate: rate))
      }
    } else if let sequence = entry.signature.sequence {
      guard let time = record.time else { return }
      let run = indexOfRun(container, source)
      if runs[run].sequence == nil { runs[run].sequence = SequenceRun() }
      count(runs[run].sequence?.overdue(at: time, sequence))
      runs[run].sequence?.await(sample())
    } else {
      update(isUnsure: isUnsure) {
        $0.add(captures, of: entry, record, source: source)
        $0.mention(entry.thing(in: record), in: record, source: source)
      }
    }
  }

  /// Takes the line that a sequence waits for.
  mutating func follow(
    _ sequence: Rule.Sequence, at time: Int64, container: String, source: String
  ) {
    let run = indexOfRun(container, source)
    if runs[run].sequence == nil { runs[run].sequence = SequenceRun() }
    count(runs[run].sequence?.sequel(at: time, sequence))
  }

  /// Decides what has waited too long at a time.
  mutating func finish(_ sequence: Rule.Sequence, at time: Int64) {
    for run in runs.indices { count(runs[run].sequence?.overdue(at: time, sequence)) }
  }

  /// Adds the matches of other sources, or of later parts of the same ones.
  mutating func merge(_ other: SignatureTally, of signature: Rule) {
    sure.merge(other.sure)
    unsure.merge(other.unsure)
    for next in other.runs {
      let run = indexOfRun(next.container, next.source)
      if let later = next.rate, let rate = signature.rate {
        var joined = runs[run].rate ?? RateRun()
        count(joined.append(later, rate: rate))
        runs[run].rate = joined
      }
      if let later = next.sequence, let sequence = signature.sequence {
        var joined = runs[run].sequence ?? SequenceRun()
        count(joined.append(later, sequence))
        runs[run].sequence = joined
      }
    }
  }

  /// Moves all line numbers behind lines of the same source that were counted apart.
  mutating func shift(lines: Int) {
    sure.shift(lines: lines)
    unsure.shift(lines: lines)
    for run in runs.indices {
      runs[run].rate?.shift(lines: lines)
      runs[run].sequence?.shift(lines: lines)
    }
  }

  private mutating func count(_ samples: [MatchSample]?) {
    for sample in samples ?? [] { update(isUnsure: sample.isUnsure) { $0.add(sample) } }
  }

  private mutating func update(isUnsure: Bool, _ body: (inout Tally) -> Void) {
    if isUnsure { body(&unsure) } else { body(&sure) }
  }

  private mutating func indexOfRun(_ container: String, _ source: String) -> Int {
    let known = runs.indices.last { runs[$0].container == container && runs[$0].source == source }
    if let known { return known }
    runs.append(Run(container: container, source: source))
    return runs.count - 1
  }
}
