/// The lists of words by which a literal or a setting's value is known to be harmless.
package struct HarmlessWords: Sendable {
  /// The words of programs and their messages.
  let technical: Set<String>
  /// The words that make other words a sentence.
  let grammar: Set<String>
  /// The values that even a login may show.
  let constants: Set<String>
  /// The endings of file names and host names.
  let endings: Set<String>
  /// The last words of settings and functions whose value is the name of something.
  let naming: Set<String>
  /// The commands and directives of which every argument is a name.
  let namingCommands: Set<String>
  /// The words in a script after which a command follows.
  let commandPrefixes: Set<String>
  /// The words of functions and commands that write a message.
  let messaging: Set<String>
  /// The words of functions and commands that log in.
  let login: Set<String>
  /// The words that announce a secret.
  let cues: Set<String>
  /// The sections that assign passwords to users.
  let accountSections: Set<String>
  /// The sections in which even a key may be a secret.
  let secretSections: Set<String>
  /// The words before a hexadecimal number that is no key.
  let idLabels: Set<String>

  /// `list` gives the words of a list by its name.
  package init(list: (String) -> [String]) {
    func set(_ name: String) -> Set<String> { Set(list(name).map { word in word.lowercased() }) }
    grammar = set("grammar-words")
    constants = set("harmless-values").union(set("constant-values"))
    endings = set("name-endings").union(set("code-endings")).union(set("data-endings"))
    naming = set("harmless-variables").union(set("naming-settings"))
    namingCommands = set("naming-commands")
    commandPrefixes = set("command-prefixes")
    messaging = set("message-calls")
    login = set("login-calls")
    cues = set("secret-cues")
    accountSections = set("account-sections")
    secretSections = set("secret-sections")
    idLabels = set("id-labels")
    technical = [
      grammar, constants, endings, naming, namingCommands, commandPrefixes, messaging, login,
    ].reduce(set("technical-words")) { all, more in all.union(more) }
  }

  /// Whether a word in lower case announces a secret, also as the end of `rocommunity`.
  func isCue(_ word: String) -> Bool {
    cues.contains(word) || cues.contains { cue in cue.utf8.count > 5 && word.hasSuffix(cue) }
  }
}
