package import Findings
import Rules

/// What one line says went wrong, as far as its words tell.
package struct ClassifiedLine: Sendable {
  /// What the class rests on.
  package enum MatchQuality: Int, Comparable, Sendable {
    /// Nothing is known of the words.
    case none
    /// The line is like known ones.
    case similarity
    /// Single words hint at it.
    case hint
    /// A known message.
    case knownMessage
    /// What this very product says when it refuses to work.
    case knownError

    package static func < (left: MatchQuality, right: MatchQuality) -> Bool {
      left.rawValue < right.rawValue
    }
  }

  /// Where it stands and what it says, as written.
  package var evidence: Evidence
  /// What it says behind its header.
  package var messageText: String
  /// The record that it stands in, and its place there.
  var candidate: CandidateLine
  var offset: Int
  /// How much it looks like the reason; lines of one stack are compared by it.
  package var score: Double
  package var failureClass: FailureClass?
  package var quality: MatchQuality
  /// What speaks for each class.
  var weights: [(failureClass: FailureClass, weight: Double)] = []
  /// Whether no other class comes near.
  package var isClear: Bool
  /// The known error of a product that it is.
  var knownError: Rule?
  /// What a line of unknown words is like.
  package var example: String?
  /// The hosts, ports, paths, settings and so on that it names, the most telling first.
  package var objects: [String]
  package var isHarmless: Bool
  /// How often it came, and the numbers of its first and last record in the container's log.
  package var count: Int
  package var first: Int
  package var last: Int
  package var recordLevel: LineLevel
  /// Whether anything in it speaks of a failure.
  var reportsFailure = true
  /// Whether nothing but single words may speak of one.
  var isPlain = false
  /// How loud it is, by the record's level or a word for one.
  var level = 0.0
  var isError: Bool { level >= 3 }
  var isFatal: Bool { level >= 5 }
  /// Whether it only reports that something ended or failed.
  var isAside = false
  /// Whether a supervisor or runtime says by it that the program is dead.
  var isGivenUp = false
  /// Whether it is a place in the code.
  var isFrame = false
  /// Whether the reason stands in the next line.
  var leadsOn = false
  /// When it came last, and where that stands.
  var lastTime: Timestamp?
  var lastLine = 0
}
