import Analysis
import Intake
import Redaction
import Testing

/// For other people, a file keeps only those literals and values that are of a harmless kind.
struct HarmlessLiteralTests {
  private func shared(_ text: String, of path: String?, error: String = "") -> String {
    var literals = HiddenLiterals(.builtIn)
    literals.hidesUnlabelledKeys = true
    literals.add(errors: Array(error.utf8))
    if let path { literals.add(file: path, Array(text.utf8)) }
    var redactor = Redactor(hidesAddresses: true)
    redactor.literals = literals
    return redactor.redact(text)
  }

  private static let unknown: [(String, String)] = [
    ("a.py", #"SHIP = "violet lantern""#), ("a.py", "SHIP = 'violetlantern'"),
    ("a.py", #"SHIP = "violet_lantern""#), ("a.py", #"SHIP = "Violet Lantern""#),
    ("a.py", #"SHIP = os.getenv("SHIP", "violet-lantern")"#),
    ("a.py", #"SHIP = f"{user}:violet.lantern""#), ("a.py", #"if word == "violet": go()"#),
    ("a.py", #"DB = ("ledger", "ann", "violet")"#), ("a.py", #"User("ann", "violet")"#),
    ("a.py", #"TOKENS = {"violet-lantern": "ann"}"#), ("a.py", "SHIP = '''\nviolet lantern\n'''"),
    ("a.py", #"run("UPDATE crew SET word = 'violet' WHERE id = 1")"#),
    ("a.py", #"get("https://example.org/in?ship=violet")"#),
    ("a.py", #"system("send -u ann violet")"#), ("a.py", #"# SHIP = "violet lantern""#),
    ("a.py", "go()  # violet lantern"), ("a.py", "# The old password was violet lantern."),
    ("a.py", "# Ask Ann for purple-violet-lamp first"), ("a.js", "const ship = `violet ${n}`"),
    ("a.go", #"ship := []byte("violet lantern")"#), ("a.php", "$ship = 'violet lantern';"),
    ("a.js", "go(late ? 'violet' : ship)"), ("a.sql", "INSERT INTO crew VALUES ('violet');"),
    ("up.sh", "SHIP=violet ./start"),
    ("up.sh", "./notify ann violet"), ("up.sh", "echo violet | tool"), ("up.sh", "tool -wviolet"),
    ("up.sh", "X=${SHIP:-violet}"), ("up.sh", "cat > f <<EOF\nship violet\nEOF"),
    ("up.sh", "sed -i 's/WORD/violet/' f"), ("Dockerfile", "ENV SHIP violet"),
    ("Dockerfile", "ARG A=1 \\\n  SHIP=\"violet lantern\""),
    ("Dockerfile", #"CMD ["tool", "--ship", "violet"]"#),
    ("nginx.conf", #"if ($http_x_ship != "violet-lantern") { return 403; }"#),
    ("nginx.conf", "map $http_x_ship $ok {\n  violet-lantern 1;\n}"),
    ("nginx.conf", "proxy_set_header X-Ship violet;"), ("snmpd.conf", "rocommunity violet default"),
    ("snmpd.conf", "#rocommunity violet"), ("a.yaml", "users: {ann: violet}"),
    ("a.yaml", "ship: a(violet, lantern"), ("a.yaml", "ships:\n  - violet lantern"),
    ("a.json", #"{"ship":"violet"}"#), ("a.ini", "[crew]\nship = violet lantern"),
    ("a.xml", "<ship>violet lantern</ship>"), ("a.xml", #"<add name="a" value="violet"/>"#),
    ("phrase", "violet lantern\n"), ("a.py", #"post("https://hooks.example.org/in/violet/")"#),
    ("a.java", #"run("CREATE USER ann IDENTIFIED BY violet");"#),
  ]

  @Test(arguments: unknown)
  func anUnknownValueIsHidden(path: String, text: String) {
    let shown = shared(text, of: path)
    #expect(!shown.lowercased().contains("violet") && Placeholder.occurs(in: shown), "\(shown)")
  }

  private static let harmless: [(String, String)] = [
    ("a.py", #"open("/srv/violet/rates.csv", "rb")"#),
    ("a.py", #"PEER = "ledger.example.com:8443""#),
    ("a.py", #"rate = table["tariff_zone"] * float("1.25")"#),
    ("a.py", #"zone = os.getenv("TARIFF_ZONE", "default")"#),
    ("a.py", #"run("SELECT colour FROM lanterns WHERE state = 'active'")"#),
    ("a.py", #"raise ValueError(f"the lantern {name} is not lit")"#),
    ("a.py", #"log.info("Laterne wurde gelöscht")"#), ("a.py", "# Light the lanterns at dusk"),
    ("Dockerfile", "# pipenv 설치"),
    ("a.py", #"send(kind="violet", headers={"Content-Type": "application/json"})"#),
    ("a.py", #"tariff = getattr(self, name) or "tariff""#), ("a.py", #"connect(host="localhost")"#),
    ("a.js", "import lamp from 'violet-lantern'\nconst x = require('lantern')"),
    ("a.js", "import auth from './auth'"), ("a.py", #"get("https://example.org/in/violet/")"#),
    ("a.js", "connect(url, () => { console.log('The lantern is lit') })"),
    (
      "Dockerfile",
      "FROM violet/lantern:3 AS build\nRUN apt-get install -y libvips-dev && \\\n  npm ci"
    ),
    ("Dockerfile", #"CMD ["gunicorn", "lantern.wsgi:application", "--bind", "0.0.0.0:8000"]"#),
    (
      "up.sh",
      "#!/bin/sh\nset -eu\necho \"Waiting for the ledger\"\nexec python manage.py migrate \"$@\""
    ),
    (
      "nginx.conf",
      "location /in/ {\n  proxy_pass http://ledger:80;\n  proxy_set_header Host $host;\n}"
    ),
    ("redis.conf", "maxmemory 268435456\nmaxmemory-policy allkeys-lru\nappendfsync everysec"),
    ("a.yaml", "level: chatty\nhosts:\n  - ledger\nusers:\n  - role: editor\nwait: 30s"),
    ("a.json", #"{"ship": "<value-1>", "from": "2026-01-31"}"#),
    ("package.json", #"{"name": "violet-lantern"}"#), ("compose.yaml", "name: violet-lantern"),
  ]

  @Test(arguments: harmless)
  func aHarmlessValueIsShown(path: String, text: String) { #expect(shared(text, of: path) == text) }

  @Test(arguments: ["/var/lib/shop", "default", "the sun is up", "mail.example.com", "4711"])
  func anArgumentOfALoginIsNeverHarmless(value: String) {
    #expect(shared(#"mail.connect(name, "\#(value)")"#, of: "a.py").contains(value) == false)
    #expect(shared(#"mail.prepare(name, "\#(value)")"#, of: "a.py").contains(value))
  }

  @Test(arguments: [
    ("mail.login 'ann', VALUE", true), ("mail.login name,\n  VALUE", true),
    ("Net::SMTP.start('mail', 25, VALUE)", true), ("FTP(host, name, VALUE)", true),
    ("mail.prepare 'ann', VALUE", false), ("mail.login name\nnote = VALUE", false),
    ("smtp.deliver(name, VALUE)", false),
  ])
  func aLoginIsKnownInEachFormOfCall(code: String, isLogin: Bool) {
    let shown = shared(code.replacing("VALUE", with: "'the sun is up'"), of: "a.rb")
    #expect(shown.contains("the sun is up") != isLogin, "\(shown)")
  }

  @Test(arguments: [("otp", true), ("ssn", true), ("limit", false), ("otp_seconds", false)])
  func aNumberInCodeIsHiddenUnderALabel(name: String, isHidden: Bool) {
    let code = Array("\(name) = 271828\n".utf8)
    var redactor = Redactor()
    let shown = String(decoding: redactor.redact(file: "a.py", code), as: UTF8.self)
    #expect(shown.contains("271828") != isHidden)
  }

  @Test(arguments: [
    ("KeyError: 'violet lantern'", true), ("KeyError: 'violet lanterns'", false),
    (#"    go("violet lantern")"#, false),
  ])
  func aValueIsShownIfTheErrorItselfHasIt(error: String, isShown: Bool) {
    #expect(
      shared(#"go("violet lantern")"#, of: "a.py", error: error).contains("violet") == isShown)
  }

  @Test(arguments: [
    "  File \"/a.py\", line 3, in go\n    send(\"violet lantern\")\nOSError",
    "api  |   File \"/a.py\", line 3, in go\napi  |     send(\"violet lantern\")",
    #"{"error": "Traceback:\n  File \"/a.py\", line 3, in go\n    send(\"violet lantern\")\nOSError"}"#,
    "/app/a.js:3\nsend('violet lantern')\n^",
    " --> src/a.rs:3:5\n  |\n3 | send(\"violet lantern\");",
    "Dockerfile:4\n------\n   3 |     ENV SHIP=violet\n   4 | >>> RUN make",
  ])
  func codeThatALogQuotesIsJudgedWithoutItsFile(log: String) {
    #expect(!shared(log, of: nil).contains("violet"))
  }

  @Test func anotherLineOfALogIsNoCode() {
    let log = "File saved\n    sent(\"violet lantern\")\n200 | GET \"violet\""
    #expect(shared(log, of: nil) == log)
  }

  @Test(arguments: [("rejected", false), ("request id", true), ("sha256:", true)])
  func aLongHexadecimalWordNeedsALabel(label: String, isShown: Bool) {
    let word = "9f86d081884c7d659a2feaa0c55ad015"
    #expect(shared("\(label) \(word)", of: nil).contains(word) == isShown)
  }

  @Test(arguments: ["a.py", "up.sh", "a.conf", "a.yaml", "README"])
  func noTextTraps(path: String) {
    let pieces = [
      "\"", "'", "\\", "${", ":-", "}", "{{", "<", ">", "<<", "=", ":", " ", "\n", "#", "-",
    ]
    let all = pieces + ["violet", "://", "@", "?", "[", "]", "(", "%", "$", "ü", "<value-1>", "/"]
    var seed: UInt64 = 1
    for _ in 0..<300 {
      let text = (0..<12).map { _ in
        seed = seed &* 6_364_136_223_846_793_005 &+ 1
        return all[Int(seed >> 33) % all.count]
      }.joined()
      #expect(shared(text, of: path).count(where: \.isNewline) == text.count(where: \.isNewline))
    }
  }
}
