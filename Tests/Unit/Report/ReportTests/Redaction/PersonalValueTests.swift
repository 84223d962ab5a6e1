import Redaction
import Testing

struct PersonalValueTests {
  private static func redact(_ text: String) -> String {
    var redactor = Redactor()
    redactor.learn(text)
    return redactor.redact(text)
  }

  private static func isHidden(_ value: String, in form: String, as kind: String) -> Bool {
    redact(form.replacing("§", with: value)) == form.replacing("§", with: "<\(kind)-1>")
  }

  @Test(arguments: [
    ("to § failed", "jörg.müller@bücherladen.de"), ("§, next", "иван@пример.рф"),
    ("«§»", "δοκιμή@παράδειγμα.δοκιμή"), ("to §", "संपर्क@डाटामेल.भारत"), ("to §.", "用户@例子.广告"),
    ("无法发送给§登录失败", "jane@example.cn"), ("to §…", "a@xn--e1afmkfd.xn--p1ai"),
    (#"{"to":"§"}"#, #"j\u00f6rg@b\u00fccher.de"#),
    ("GET /u?m=§&a=1", "j%C3%B6rg%40b%C3%BCcher.de"),
    ("b'§'", #"j\xc3\xb6rg@b\xc3\xbccher.de"#), ("to §", "jo\u{308}rg@example.com"),
    ("to §", "j\u{fffd}rg@example.com"),
  ])
  func `An address is hidden in any script and spelling`(form: String, address: String) {
    #expect(Self.isHidden(address, in: form, as: "email"))
  }

  @Test(arguments: [
    "DE89370400440532013000", "DE89 3704 0044 0532 0130 00", "GB29NWBK60161331926819",
    "de89370400440532013000", "NO93 8601 1117 947", "FR14-2004-1010-0505-0001-3M02-606",
  ])
  func `An IBAN needs no label`(number: String) {
    #expect(Self.isHidden(number, in: "paid to § 200 times", as: "iban"))
  }

  @Test(arguments: [
    ("ssn=§ ok", "078-05-1120"), (#"{"customerSsn":"§"}"#, "078 05 1120"),
    ("SSN_NUMBER=§", "078051120"), ("Key (ssn)=(§) exists", "078-05-1120"),
    ("GET /people/ssn/§ 200", "078-05-1120"), ("<taxId>§</taxId>", "12-3456789"),
    ("date_of_birth: §", "1985-03-12"), ("iban=§", "DE89370400440532013001"),
    ("National Insurance number §, next", "QQ 12 34 56 C"), ("passport=§", "C01X00T47"),
  ])
  func `A labelled personal number is hidden`(form: String, number: String) {
    #expect(Self.isHidden(number, in: form, as: "personal"))
  }

  @Test(arguments: [
    ("otp=§ 200", "482913"), ("Your OTP is §.", "482913"), ("OTP for jane is §", "482913"),
    ("X-OTP: §", "4829"), ("verificationCode='§'", "A7K9QX"), ("GET /a?otp=§&b=1", "482913"),
  ])
  func `A labelled one-time code is hidden`(form: String, code: String) {
    #expect(Self.isHidden(code, in: form, as: "one-time-code"))
  }

  @Test(arguments: [
    "GET /static/logo@2x.png?v=1", "icon@1.5x.webp", "git@github.com:acme/app.git", "Ωmega@1.2.3",
    "paid to DE89370400440532013001", "DE893704004405320130001", "Erlang/OTP 26.2.5.3", "otp=true",
    "otp_length=6", "otp: 1500ms", "lessn=12345", "ssn_count=12345", "passport 0.6.0", "otp=sha256",
    "POST /otp 200 1234", #""POST /api/otp" 200 5123"#, "http://otp:8080/send", "passport:3000",
    "otp[123456]: started", "[otp] 2027-01-09 sent", "OTP for jane: 500 Internal Server Error",
  ])
  func `What only looks like personal data stays`(text: String) {
    #expect(Self.redact(text) == text)
  }

  @Test(arguments: [("ssn", "078-05-1120", true), ("dob", "1985-03-12", false)])
  func `A number is hidden without its label too, but no date`(
    label: String, value: String, isHidden: Bool
  ) {
    #expect(Self.redact("got \(value), \(label)=\(value)").contains(value) != isHidden)
  }
}
