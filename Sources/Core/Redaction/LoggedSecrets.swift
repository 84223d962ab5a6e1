import Basics

/// The secrets that the lines of a log label, since other lines may repeat them without a label.
///
/// It is filled while a log is read, handed to a `Redactor` before anything is printed, and stored
/// only as `PartSecrets`.
package struct LoggedSecrets: Sendable {
  package struct Secret: Hashable, Sendable {
    let bytes: [UInt8]
    let kind: SecretKind
  }

  /// In the order in which they were found.
  package private(set) var all: [Secret] = []
  private var seen: Set<Secret> = []
  private var sizes: [SecretKind: (count: Int, bytes: Int)] = [:]
  private var harmless = HarmlessShapes()

  static let capacity = 4096
  /// Each kind has its own bound, so that a token in every request leaves room for a password.
  private static let maxOfKind = (count: 512, bytes: 64 << 10)
  /// The bytes around the cues of a line by which it is told from harmless ones.
  private static let reach = (before: 8, after: 160)

  /// Parts of words of which a line that labels a secret nearly always has one, in any case.
  ///
  /// A token that is known by its format needs none, since it is recognised wherever it stands.
  /// A cue of fewer than four bytes would halve the speed of the search.
  package static let cues: [[UInt8]] = {
    let commands = [
      "basic ", "identified", "login", "hook", "connect(", "connection(", " -p ", " -u ", " -a ",
      " -w ", "mysql -", "mysqladmin", "mysqldump", "mariadb -", "keys", "construct(", "bind(",
      "crypt(", " on >", "--user", "sqlplus", "redis-cli", "mongosh", "mariadb-admin",
      "rabbitmqctl", "&code=", "?code=", "key-data", "key%",
    ]
    // These words are parts of too many others, and count only at the end of a name.
    let common: Set<String> = ["sess", "session", "seed", "encrypt"]
    let names = SecretNames.allWords.subtracting(["pw"])
      .union([" pw", "_pw", "bindpw", "rootpw", "session", "session_id"] + LabelledNumbers.cues)
    let ofNames = names.sorted().flatMap { word in
      guard word.utf8.count <= 3 || common.contains(word) else { return [word] }
      return ["=", ":", " ", "\"", "'", "\\", ">", "]"].map { mark in word + mark }
    }
    let words = ofNames + commands
    return words.filter { word in !words.contains { $0 != word && word.hasPrefix($0) } }.map {
      Array($0.utf8)
    }
  }()

  package init() {}

  /// Scans a record in which `cues` spans all cues.
  package mutating func read(_ text: UnsafeRawBufferPointer, cues: Range<Int>) {
    let near = (cues.lowerBound - Self.reach.before)..<(cues.upperBound + Self.reach.after)
    let shape = HarmlessShapes.shape(of: .init(rebasing: text[near.clamped(to: text.indices)]))
    guard !harmless.contains(shape) else { return }
    let bytes = Array(text)
    let spans = SecretScanner.spans(in: bytes).filter { !$0.kind.isPersonal }
    harmless.addScan(of: shape, isClean: spans.isEmpty)
    for span in spans { add(Secret(bytes: Array(bytes[span.range]), kind: span.kind)) }
  }

  package mutating func append(_ later: LoggedSecrets) {
    for secret in later.all { add(secret) }
  }

  private mutating func add(_ secret: Secret) {
    let (count, bytes) = sizes[secret.kind] ?? (0, 0)
    guard all.count < Self.capacity, count < Self.maxOfKind.count,
      bytes + secret.bytes.count <= Self.maxOfKind.bytes, seen.insert(secret).inserted
    else { return }
    sizes[secret.kind] = (count + 1, bytes + secret.bytes.count)
    all.append(secret)
  }
}
