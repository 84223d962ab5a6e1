import Findings

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

/// When each kind of request in an access log last failed, and when it last succeeded.
struct RequestTally: Codable, Equatable, Sendable {
  /// The newest kinds, by a hash of method and path, each with its last time in nanoseconds.
  struct Kinds: Codable, Equatable, Sendable {
    private var times: [UInt64: Int64] = [:]

    static let most = 128

    /// The same in whatever order they were noted.
    var newest: [(kind: UInt64, time: Int64)] {
      times.sorted { ($0.value, $0.key) > ($1.value, $1.key) }.prefix(Self.most).map { ($0, $1) }
    }

    init() {}

    mutating func note(_ kind: UInt64, at time: Int64) {
      times[kind] = max(times[kind] ?? time, time)
      if times.count > 4 * Self.most { times = Dictionary(uniqueKeysWithValues: newest) }
    }

    mutating func merge(_ other: Kinds) {
      for (kind, time) in other.times { note(kind, at: time) }
    }

    private struct Entry: Codable {
      var kind: UInt64
      var time: Int64
    }

    init(from decoder: any Decoder) throws {
      for entry in try [Entry](from: decoder) { note(entry.kind, at: entry.time) }
    }

    func encode(to encoder: any Encoder) throws {
      try newest.map(Entry.init).encode(to: encoder)
    }
  }

  private(set) var failed = Kinds()
  private(set) var served = Kinds()
  private(set) var failures = 0
  private(set) var firstFailure: Int64?
  /// Whether lines were only counted: of a long log the failures are read, and the successes are not.
  var hasGaps = false

  private static let fewestFailures = 3
  /// Nanoseconds of other requests after which a failure is no longer the news.
  private static let recent: Int64 = 60_000_000_000

  /// The time of the last failed request, if that kind has not succeeded since failures began.
  var stillFailing: Timestamp? {
    guard !hasGaps, failures >= Self.fewestFailures, let first = firstFailure,
      let (kind, time) = failed.newest.first
    else { return nil }
    let successes = served.newest.filter { $0.time >= first }
    // A busy site fails single requests all day, and its successes push each other out of the list.
    let isSporadic =
      !successes.isEmpty && failures < Self.fewestFailures * failed.newest.count
      || successes.count == Kinds.most
    let isAnswered = successes.contains { $0.kind == kind || $0.time &- time > Self.recent }
    return isSporadic || isAnswered ? nil : Timestamp(nanoseconds: time)
  }

  /// Takes a line such as `… "GET /orders/7?x=1 HTTP/1.1" 502 …`, and ignores any other.
  mutating func take(_ line: UnsafeRawBufferPointer, at time: Timestamp?) {
    guard let time = time?.nanoseconds, let (request, status) = Self.request(in: line) else {
      return
    }
    // Words with a digit do not count, so the ids in a path make no new kind.
    let kind = FailureTally.shape(of: request)
    switch status {
    case 200..<400: served.note(kind, at: time)
    // Other client errors are what scanners get all day.
    case 413, 500..<600:
      failed.note(kind, at: time)
      failures &+= 1
      firstFailure = min(firstFailure ?? time, time)
    default: break
    }
  }

  mutating func merge(_ other: RequestTally) {
    failed.merge(other.failed)
    served.merge(other.served)
    hasGaps = hasGaps || other.hasGaps
    failures &+= other.failures
    firstFailure = [firstFailure, other.firstFailure].compactMap { $0 }.min()
  }

  /// Method and path, and the status.
  private static func request(
    in line: UnsafeRawBufferPointer
  ) -> (UnsafeRawBufferPointer, Int)? {
    guard let start = line.baseAddress, let quote = memchr(start, 0x22, min(line.count, 256))
    else { return nil }
    let open = UnsafeRawPointer(quote) - start + 1
    guard let close = line[open...].prefix(2048).firstIndex(of: 0x22) else { return nil }
    let version = close - " HTTP/1.1".utf8.count
    guard version > open, close + 4 < line.count, line[close + 1] == 0x20,
      line[version...].starts(with: " HTTP/".utf8)
    else { return nil }
    let request = line[open..<version].prefix { $0 != UInt8(ascii: "?") }
    let digits = line[(close + 2)...(close + 4)]
    guard digits.allSatisfy(\.isDigit) else { return nil }
    return (
      UnsafeRawBufferPointer(rebasing: request), digits.reduce(0) { $0 * 10 + Int($1 - 0x30) }
    )
  }
}
