import Basics

/// Divides the names of settings into words, whatever their style.
enum KeyWords {
  /// Words that are written together with the next one: `PGHOST`, `dbname`.
  private static let prefixes = ["DB", "PG", "SQL", "MYSQL", "REDIS", "MONGO"]
  private static let endings: Set<String> = [
    "HOST", "PORT", "USER", "USERNAME", "PASS", "PASSWD", "PASSWORD", "NAME", "DATABASE", "TYPE",
  ]

  /// The words in upper case: `DB_HOST`, `--db-host`, `db.host` and `dbHost` give the same two.
  static func of(_ name: String) -> [String] {
    var words: [[UInt8]] = [[]]
    var previous: UInt8 = 0
    for byte in name.utf8.prefix(256) {
      if !byte.isAlphanumeric || byte.isUpper && previous.isLower { words.append([]) }
      if byte.isAlphanumeric { words[words.count - 1].append(byte.isLower ? byte - 32 : byte) }
      previous = byte
    }
    return words.filter { !$0.isEmpty }.flatMap { bytes -> [String] in
      let word = String(decoding: bytes, as: UTF8.self)
      let prefix = prefixes.first {
        word.utf8.starts(with: $0.utf8) && endings.contains(String(word.dropFirst($0.count)))
      }
      return prefix.map { [$0, String(word.dropFirst($0.count))] } ?? [word]
    }
  }
}

/// What a setting is for within its family, by the last words of its key.
enum SettingRole {
  case host, url, port, user, password, database
  /// The login of an S3 client.
  case accessKey, secretKey
  /// The kind of server, as in `DB_TYPE`.
  case driver
  case enabled

  /// The clearest ending first.
  private static let endings: [SettingRole: [[String]]] = [
    .host: "HOST_NAME HOSTNAME HOST SERVER ADDRESS ADDR ENDPOINT",
    .url: "CONNECTION_STRING CONNECTION_URL ENDPOINT_URL JDBC_URL URL URI DSN",
    .port: "PORT PORT_NUMBER",
    .user: "USER USERNAME USER_NAME LOGIN",
    // Only keys whose values redaction hides, since a repair shows them with the right password.
    .password: "PASSWORD PASSWD PASS PWD PW",
    .database: "DATABASE DATABASE_NAME DB DB_NAME NAME",
    .accessKey: "ACCESS_KEY_ID ACCESS_KEY KEY_ID ROOT_USER",
    .secretKey: "SECRET_ACCESS_KEY SECRET_KEY SECRET ROOT_PASSWORD",
    .driver: "DB_TYPE TYPE DRIVER DIALECT ENGINE CLIENT CONNECTION VENDOR ADAPTER",
    .enabled: "ENABLED ENABLE",
  ].mapValues { (text: String) in text.split(separator: " ").map { KeyWords.of(String($0)) } }

  /// The words before each ending that a key has; `DB_DATABASE_NAME` can be read in two ways.
  func families(of words: [String]) -> [(words: [String], rank: Int)] {
    guard let last = words.last else { return [] }
    return Self.endings[self, default: []].enumerated().compactMap { rank, ending in
      ending.last == last && words.suffix(ending.count) == ending[...]
        ? (Array(words.dropLast(ending.count)), rank) : nil
    }
  }
}
