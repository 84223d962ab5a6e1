/// What the name of a called function says about its arguments.
struct CalledFunction {
  let name: ArraySlice<UInt8>
  /// The words of its own name, and those of the object or module before it.
  private let words: [String]
  private let owner: [String]
  private let secretInName: SecretUse?

  init(path: [ArraySlice<UInt8>]) {
    name = path.last ?? []
    words = SecretNames.words(of: path.last ?? [])
    owner = SecretNames.words(of: path.dropLast().last ?? [])
    secretInName = SecretUse(path: path.suffix(1))
  }

  /// Whether it takes the name of a setting, and then a value or a default: `getenv`, `define`.
  var takesNameAndValue: Bool {
    (words + owner.filter { word in word == "env" }).contains(where: Self.accessors.contains)
  }

  /// Whether it takes the name of a setting and returns its value.
  var readsSetting: Bool { ["get", "getenv", "env", "fetch", "config"].contains(words.first) }

  /// The role of its strings, if it logs in or writes a message.
  func roleOfArguments(_ lists: HarmlessWords) -> Literal.Role? {
    if words.suffix(1).contains(where: lists.messaging.contains) { return .message }
    let made = Self.constructors.contains(words.joined()) ? owner : []
    return (words + [words.joined()] + made).contains(where: lists.login.contains) ? .login : nil
  }

  /// Whether its result is its argument in another form: `Buffer.from`, `GetBytes`, `orElse`.
  var returnsItsArgument: Bool { owner != ["env"] && Self.conversions.contains(words.last ?? "") }

  /// Whether it compares its argument with the value that it is called on.
  var isComparison: Bool { words.first == "equals" }

  /// The use of a positional argument of a call that signs, hashes, logs in or creates a user.
  func use(ofArgument position: Int) -> SecretUse? {
    let name = words.filter { word in word != "sync" && word != "async" }.joined()
    let qualified = (owner.last ?? "") + "." + name
    if let known = Self.secretArguments[qualified] ?? Self.secretArguments[name] {
      return known.contains(position) ? SecretUse(kind: .secret) : nil
    }
    if words.contains("password"), words.contains(where: Self.passwordVerbs.contains) {
      return SecretUse(kind: .password)
    }
    // `getSecret("db")` and `PasswordField("Password")` take a name.
    let isSetter = words.count == 1 || ["set", "with"].contains(words.first)
    return isSetter && words.last != "cookie" ? secretInName : secretInName?.uncertain
  }

  private static let accessors: Set<String> = [
    "get", "getenv", "env", "fetch", "config", "define", "set", "setdefault", "setenv", "putenv",
    "put", "add", "header", "getattr", "setattr",
  ]
  /// They take the same arguments as their type: `SMTP.start`, `Connection.new`.
  private static let constructors: Set<String> = ["new", "start", "open"]
  private static let conversions: Set<String> = [
    "str", "byte", "bytes", "from", "encode", "b64encode", "b64decode", "btoa", "atob", "or",
    "else", "default", "some", "of",
  ]
  private static let passwordVerbs: Set<String> = [
    "hash", "make", "set", "check", "verify", "compare", "encrypt", "generate",
  ]
  /// The positions of secret arguments, by `owner.name` or by the name in lower case.
  private static let secretArguments: [String: ClosedRange<Int>] = [
    "hash": 0...1, "hashpw": 0...0, "checkpw": 0...0, "hash.make": 0...0, "bcrypt": 0...0,
    "bcrypt.compare": 0...1, "encoder.encode": 0...0, "password.create": 0...0,
    "sign": 1...1, "verify": 1...1, "jwt.encode": 1...1, "jwt.decode": 1...1, "signwith": 0...1,
    "signedstring": 0...0, "hmac": 0...0, "hmac.new": 0...1, "createhmac": 1...1,
    "hashhmac": 2...2, "hmacshakeyfor": 0...0, "symmetricsecuritykey": 0...0,
    "secretkeyspec": 0...0, "fernet": 0...0, "encrypt": 1...1, "decrypt": 1...1,
    "createcipheriv": 1...2, "createdecipheriv": 1...2, "cookieparser": 0...0,
    "newcookiestore": 0...1, "urlsafetimedserializer": 0...0, "urlsafeserializer": 0...0,
    "createuser": 1...2, "createsuperuser": 1...2, "adduser": 1...2, "manager.create": 1...1,
    "login": 1...1, "authenticate": 1...1, "auth": 1...1, "basicauth": 1...1,
    "httpbasicauth": 1...1, "setbasicauth": 1...1, "plaincredentials": 1...1,
    "networkcredential": 1...1, "getconnection": 2...2, "pdo": 2...2, "mysqli": 2...2,
    "mysqliconnect": 2...2, "sequelize": 2...2,
  ]
}
