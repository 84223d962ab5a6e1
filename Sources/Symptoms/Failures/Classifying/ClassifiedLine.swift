import Findings
import Interpretation
import Redaction
import Rules

/// One line of a record, with its failure class, score and objects.
struct ClassifiedLine: Sendable {
  /// The kind of match that gave the class, the weakest first.
  enum MatchQuality: Int, Comparable, Sendable {
    case none
    /// Single words suggest the class; they rank a line, and never give it a cause.
    case hint
    /// A known message of any program.
    case knownMessage
    /// A known error of the container's own product.
    case knownError

    static func < (left: MatchQuality, right: MatchQuality) -> Bool {
      left.rawValue < right.rawValue
    }
  }

  /// The location and the text, as logged.
  var evidence: Evidence
  /// The text after the header.
  var messageText: String
  /// The record that contains the line.
  var candidate: CandidateLine
  /// The index of the line within that record.
  var offset: Int
  /// How likely the line is the reason; comparable within a stack.
  var score: Double
  var failureClass: FailureClass?
  var quality = MatchQuality.none
  /// The weight of each class that matched.
  var weights: [(failureClass: FailureClass, weight: Double)] = []
  /// Whether its class outweighs all others clearly.
  var isClear = false
  /// The rule that describes the message: its title, meaning and object.
  var knownError: Rule?
  var advice: AdvisingRule?
  /// The hosts, ports, paths and settings that it names, the most relevant first.
  var objects: [String] = []
  var isHarmless = false
  var recordLevel: LineLevel
  /// Whether anything in it indicates a failure.
  var reportsFailure = true
  /// Whether it has no failure keyword, no known message and no level.
  var isPlain = false
  /// The level that the header or a word of the record states; it ranks the line.
  var statedLevel = LineLevel.unknown
  var statesError: Bool { statedLevel >= .error }
  /// Whether it reports an exit or a failure without the reason.
  var isSummary = false
  /// Whether a supervisor or runtime reports that the program is dead.
  var isGivenUp = false
  /// Whether it is a stack frame.
  var isFrame = false
  /// Whether it introduces a reason in the next line.
  var endsWithColon = false

  /// The message as a symptom has it.
  var text: String {
    SecretCut.text(messageText.drop(while: \.isWhitespace).prefix(Evidence.maxTextLength))
  }
  var knownClass: FailureClass? { quality >= .knownMessage ? failureClass : nil }
  var isException: Bool { LineForm(messageText[...]).isException || ErrorChain.hasTrace(candidate) }
  /// Whether it says that something has ended or failed, and not why.
  var onlyReportsEnd: Bool { (isSummary || isGivenUp) && knownClass == nil && !isException }
  var count: Int { candidate.count }
  /// The numbers of the first and last such record in the container's log.
  var first: Int { candidate.first }
  var last: Int { candidate.last }
  var lastTime: Timestamp? { candidate.lastTime }
}
