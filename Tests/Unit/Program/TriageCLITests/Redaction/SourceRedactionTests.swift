import Intake
import Redaction
import TestSupport
import Testing

struct SourceRedactionTests {
  private func redacted(_ code: String, ending: String) -> String {
    var redactor = Redactor(isNumbered: false)
    return String(decoding: redactor.redact(file: "a." + ending, Array(code.utf8)), as: UTF8.self)
  }

  private static let secrets: [(String, String)] = [
    ("py", #"SECRET_KEY = os.environ.get("SECRET_KEY") or "marmot""#),
    ("py", "SIGNER = os.getenv(\n  'PAYMENT_SECRET',\n  'marmot',\n)"),
    ("py", #"User(name="ann", password=generate_password_hash("marmot"))"#),
    ("py", #"password: str = Field(default="marmot", title="Login")"#),
    ("py", #"app.config["SECRET_KEY"] = b"marmot""#),
    ("py", #"URL = f"postgres://{user}:marmot@{host}/shop""#),
    ("py", #"requests.get(url, auth=("ann", "marmot"))"#),
    ("py", #"# jwt.encode(claims, "marmot", algorithm="HS256")"#),
    ("js", "jwt.sign({ id }, 'marmot', { expiresIn: '1h' })"),
    ("js", "connect(`${process.env.DB_PASSWORD || 'marmot'}`)"),
    ("js", "const options = { jwt: { issuer: 'shop', key:\n 'marmot' } }"),
    ("ts", "const secret: string = mode === 'test'\n ? 'marmot'\n : vault.read()"),
    ("ts", "if (body.password !== 'marmot') return 'denied'"),
    ("go", #"token.SignedString([]byte("marmot"))"#),
    ("go", #"var dbPassword string = "marmot""#),
    ("cs", #"new SymmetricSecurityKey(Encoding.UTF8.GetBytes("marmot"));"#),
    ("java", #"DriverManager.getConnection(url, "ann", "marmot");"#),
    ("java", #"request.header("Authorization", "marmot");"#),
    ("php", "define('DB_PASSWORD', 'marmot');"),
    ("rb", "CONFIG = <<~YAML\n  password: marmot\nYAML\n"),
    ("rb", #"key = ENV.fetch("API_SECRET") { "marmot" }"#),
    ("json", #"{"Jwt": {"Issuer": "shop", "Key": "marmot"}}"#),
    ("yaml", "jwt:\n  key: marmot\n"),
  ]

  @Test(arguments: secrets)
  func onlyTheSecretLiteralIsHidden(ending: String, code: String) {
    let shown = redacted(code, ending: ending).replacing(/<[a-z-]+>/, with: "?")
    #expect(shown == code.replacing("marmot", with: "?"))
  }

  private static let harmless: [(String, String)] = [
    ("py", "def login(password: str | None = None):\n  '''Checks a login.'''"),
    ("py", #"return {"access_token": create_token(user.id), "token_type": "bearer"}"#),
    ("py", #"password = request.form["password"] or os.getenv("DB_PASSWORD", "")"#),
    ("py", #"headers = {"Authorization": f"Bearer {token}"}"#),
    ("py", #"password = PasswordField("Password")  # ── Password ────────"#),
    ("py", #"ALLOWED_KEYS = {"owner_name", "shop_api_key"}"#),
    ("js", "const accessToken = generateToken(user.id, 'access');"),
    ("js", "const resetPassword = async (token) => { log('started'); };"),
    ("js", "const token = createHash('sha256').update(secret).digest('hex');"),
    ("java", #"request.header("Authorization", "Key " + config.getApiKey());"#),
    ("jsx", #"<Login token={token} title="Welcome" />"#),
    ("jsx", #"(<p>Your password:</p><Field label="Name" />)"#),
    ("php", "validate(['password' => 'required|min:8']);"),
    ("json", #"{"Cache": {"Key": "orders"}}"#),
    ("yaml", "secretKeyRef:\n  key: orders\n"),
  ]

  @Test(arguments: harmless)
  func codeWithoutSecretsIsUnchanged(ending: String, code: String) {
    #expect(redacted(code, ending: ending) == code)
  }

  @Test func aSingleLineIsJudgedByItsWholeFile() {
    var redactor = Redactor()
    let code = "SALT = getenv(\n  'SALT',\n  'marmot',\n)\ntoken = make_token(user)\n"
    redactor.learn(file: "a.py", Array(code.utf8), isSecret: false)
    #expect(redactor.redact("-  'marmot',") == "-  '<secret-1>',")
    #expect(redactor.redact("api | token = make_token(user)") == "api | token = make_token(user)")
  }

  @Test func aSecretFromTheSettingsIsHiddenInStringsOnly() {
    var redactor = Redactor()
    redactor.learn(secret: "harbour_master")
    let shown = redactor.redact(file: "a.py", Array("harbour_master('harbour_master')".utf8))
    #expect(shown == Array("harbour_master('<secret-1>')".utf8))
  }

  @Test func aTracebackKeepsItsCodeButNotTheSecretInItsMessage() {
    var redactor = Redactor()
    let frame = "  File \"/app/a.py\", line 2, in f\n"
    let code = frame + "    token = make_token(user)\n" + frame
    #expect(redactor.redact(code + "E: password=marmot7") == code + "E: password=<password-1>")
  }

  @Test func placeholdersNeverNest() {
    var redactor = Redactor()
    let shown = redactor.redact("a <secret-7> b marmot", alsoHiding: ["marmot", "secret", "mot"])
    #expect(shown == "a <secret-7> b <secret-1>")
  }

  @Test func brokenCodeDoesNotExposeAnEarlierSecret() {
    var random = SeededGenerator(seed: 1)
    let pieces = #"" ' ` """ \ ${ #{ { } ( ) [ ] /* // # <<~A <<<A f $ = : , token é"#
    let choices: [String] = pieces.split(separator: " ").map(String.init) + ["\n"]
    for ending in ["py", "js", "rb", "php"] {
      for length in 0..<100 {
        let tail = (0..<length).compactMap { _ in choices.randomElement(using: &random) }.joined()
        #expect(!redacted("secret = 'marmot';\n" + tail, ending: ending).contains("marmot"))
      }
    }
  }
}
