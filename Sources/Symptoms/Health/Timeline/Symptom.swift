package import Basics
package import Findings

/// One kind of bad line or failing request of one service, known or not.
package struct Symptom: Equatable, Sendable {
  package enum Level: Int, Comparable, Sendable {
    /// The line only contains an alarming keyword.
    case note
    case warning
    case error
    case fatal

    package init(_ level: LineLevel) {
      self = [.warning: .warning, .error: .error, .fatal: .fatal][level] ?? .note
    }

    package static func < (left: Level, right: Level) -> Bool { left.rawValue < right.rawValue }
  }

  package enum Kind: Sendable {
    case line
    /// Requests that got a server error and have not succeeded since.
    case failedRequests
    /// Requests that got a 4xx status and have not succeeded since.
    case refusedRequests
    /// A supervisor no longer restarts the program: `entered FATAL state`.
    case gaveUp
    /// Since a change it behaves otherwise than while it worked; the text is a phrase that says how.
    case departure
  }

  /// How long the fault holds after it was logged.
  package enum Persistence: Sendable {
    /// The program logs it at each attempt: `connection refused`.
    case attempt
    /// It holds until the program starts again: `No space left on device`.
    case run
    /// It holds until the program logs its end, or starts again: `Server app/app1 is DOWN`.
    case state
    /// It is in the data or the cluster, and survives a restart: `Bad magic header in tc log`.
    case stored
  }

  package var kind = Kind.line
  /// The level of its event; the tables decide what it means for the service.
  package let level: Level
  /// Whether the line states its level; otherwise its words suggest it.
  package var hasLevel = true
  /// The message, on one line.
  package var text: String
  /// The class, if a rule matches the message; it is never guessed.
  package var failureClass: FailureClass?
  /// Its row in the list of errors.
  @Indirect package var group: ErrorGroup?
  package var persistence = Persistence.attempt
  package var count: Int
  /// It may have begun before `first`, and come more often than `count`.
  package var isCountPartial = false
  package var first: Moment
  package var last: Moment
  /// The last occurrences, oldest first; empty where they were not kept.
  package var recent: [Moment]
  /// The services of the stack that the message names as a host.
  package var peers: [String] = []
  /// The services whose name occurs in the message, possibly as an ordinary word.
  package var mentions: [String] = []
  /// The service from whose address a refused login came.
  package var refusedClient: String?
  /// It sums up lines that are symptoms of their own, as a finding does.
  package var isSummary = false
  /// A rule marks a single occurrence as harmless: `unexpected error: context canceled`.
  package var isRoutine = false
  /// Its record names an exception: `KeyError: 'x'`.
  package var isException = false
  /// Its traceback begins in application code, which has therefore caught the exception.
  package var isCaughtByApplication = false
  /// It has no level, but hints and names rank it like the reason of a failure.
  package var mayBeReason = false
  /// A rule marks even a single occurrence as a fault.
  package var isKnownFault = false
  /// A rule knows its message as a failure, and says what to do.
  package var hasAdvice = false
  /// The present run logged it about a line that the user's files still have.
  package var rejectsSetting = false
  /// The user accepts it.
  package var isIgnored = false
  /// The occurrences are evenly spaced, like those of a health check.
  package var isPeriodic = false
  /// A health check that does not cause this line, if a common one is known to.
  package var betterCheck: String?
  /// A later line or the state of an API ends it, by a rule.
  package var isEnded = false
  /// It is a departure that no refused request shows.
  package var isNewComplaint = false
  /// It reports a request that got a 4xx status, or comes only with the mistakes of some clients.
  package var concernsRefusedRequest = false
  /// It is about an unknown path that a scanner has tried.
  package var isFromScanner = false
  /// Its requests are health checks of a path that does not exist.
  package var isMisdirectedHealthCheck = false
  /// Its requests got 502, 503 or 504, which say nothing about their routes.
  package var isGatewayError = false
  /// Its requests got no answer before their clients gave up.
  package var isAbandoned = false
  /// Its record names `localhost` or a loopback address with a port.
  package var namesLoopback = false
  /// How one route fails, while the service answers on others.
  package var route: RouteFault?

  package init(
    _ level: Level, _ text: String, count: Int = 1, first: Moment, last: Moment? = nil,
    recent: [Moment] = []
  ) {
    self.level = level
    self.text = text
    self.count = count
    self.first = first
    self.last = last ?? first
    self.recent = recent
  }

  /// The errors of one burst.
  package init(_ kind: Kind, _ text: String, in burst: Burst, level: Level = .error) {
    self.init(
      level, text, count: burst.count, first: Moment(burst.first), last: Moment(burst.last))
    self.kind = kind
  }

  /// The count with a noun: `3 failed requests`, `at least 128 failed requests`.
  func counting(_ noun: String) -> String {
    (isCountPartial ? "at least " : "") + count.counting(noun)
  }

  package var mayMatter: Bool { level > .note || mayBeReason }
  var isKnown: Bool { failureClass != nil }
  var isRequests: Bool { kind == .failedRequests || kind == .refusedRequests }
  /// Whether it sums up refusals, of which none marks its route as broken.
  var isMixedRefusals: Bool { kind == .refusedRequests && route == nil }
  /// Whether it is an exception, also one whose frames lie in a field of its record.
  var hasTrace: Bool { isException || group?.error.frame != nil }
  var isRaisedInOwnCode: Bool { group?.error.frame != nil && !isAboutPeer }
  package var isSeries: Bool { count >= HealthPolicy.minRepeats }

  /// Whether only its words make it an error, which they also do in `parity error corrected`.
  var isOnlyWorded: Bool { !hasLevel && !isException && failureClass == nil }

  /// Whether the reason lies in another service or on the way there.
  package var isAboutPeer: Bool { kind == .failedRequests || failureClass?.isAboutPeer == true }

  /// Whether a server may log it about a client that it rejects.
  package var isAboutClient: Bool { failureClass?.isAboutClient == true && peers.isEmpty }

  /// What the same failure has in common in two logs; a proxy and its upstream word refusals differently.
  package var phrases: Set<UInt64> {
    guard !isAboutPeer else { return [] }
    guard kind != .refusedRequests else { return [Self.phraseOfRefusals] }
    // A code such as `query_wait_timeout` says as much as its words.
    return ErrorIdentity(message: text.replacing("_", with: " ")).phrases
  }

  private static let phraseOfRefusals: UInt64 = 0

  /// How often it came after a record.
  ///
  /// Occurrences that were not kept count as evenly spread.
  func count(after record: Int) -> Int {
    guard last.record > record else { return 0 }
    guard first.record <= record else { return count }
    let known = recent.count { $0.record > record }
    let oldest = recent.first?.record ?? last.record
    guard oldest > record else { return known }
    let share = Double(oldest - record) / Double(oldest - first.record)
    return known + Int((Double(max(0, count - recent.count)) * share).rounded(.up))
  }
}

extension FailureClass {
  /// Whether a working server logs it when it rejects a client.
  package var isAboutClient: Bool {
    [.databaseNotPrepared, .wrongCredentials, .protocolMismatch, .refusedByPolicy].contains(self)
  }

  /// How long a fault of this class holds after it was logged.
  package var persistence: Symptom.Persistence {
    switch self {
    case .dataDamaged, .dataVersion, .clusterMembership: .stored
    case .diskFull, .outOfMemory, .pathNotPermitted, .moduleMissing, .listensElsewhere,
      .dataLocked, .portTaken, .kernelSetting:
      .run
    default: .attempt
    }
  }
}
