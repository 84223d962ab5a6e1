@testable import Redaction
import Testing

/// Which IP addresses reveal where a stack runs.
struct PublicAddressTests {
  private static func redact(_ text: String) -> String {
    var redactor = Redactor(hidesAddresses: true)
    return redactor.redact(text)
  }

  @Test(
    arguments: [
      ("from 8.8.8.8:53 to", "from <address-1>:53 to"), ("8.8.8.8", "<address-1>"),
      ("172.15.0.1 and 172.32.0.1", "<address-1> and <address-2>"),
      ("client 93.184.216.34.", "client <address-1>."),
      ("[2a00:1450:4001:81b::200e]:443", "[<address-1>]:443"),
      ("at 2600:1901:0:38d7:0:0:0:1 now", "at <address-1> now"),
      ("8.8.8.8 8.8.8.8", "<address-1> <address-1>"),
      ("203.0.113.9, 2001:db8::1", "<address-1>, <address-2>"),
      ("::ffff:93.184.216.34", "::ffff:<address-1>"), ("Banned 5.6.7.8", "Banned <address-1>"),
      ("DB_HOST=5.6.7.8", "DB_HOST=<address-1>"), ("limit_93.184.216.34", "limit_<address-1>"),
      ("/geo/93.184.216.34 200", "/geo/<address-1> 200"),
      ("db/5.6.7.8:5432", "db/<address-1>:5432"), ("//5.6.7.8/a", "//<address-1>/a"),
      ("/2a00:1:0:0:0:0:0:1:54321", "/<address-1>:54321"),
      (#"seen\n93.184.216.34"#, #"seen\n<address-1>"#),
      ("?ip=2a00%3A1450%3A%3A1&a", "?ip=<address-1>&a"),
      ("\u{1b}[32m93.184.216.34", "\u{1b}[32m<address-1>"),
    ])
  func publicOnesAreHidden(text: String, hidden: String) {
    #expect(Self.redact(text) == hidden)
  }

  @Test(
    arguments: [
      "10.0.0.1", "172.16.0.1 172.31.255.255", "192.168.1.1", "127.0.0.1", "169.254.1.1",
      "100.64.0.1", "0.0.0.0", "224.0.0.1", "255.255.255.255", "::ffff:172.18.0.2",
      "fe80::1", "::1", "fd00::1", "fd00:2001:db8::1", "version 1.32.5", "12:34:56",
      "2026-01-02T03:04:05.123Z",
      "1.2.3.4.5", "256.1.1.1", "node-8.8.8.8", "abcd:ef01", "sha256:2a00deadbeef",
      "Chrome/120.0.6.71", "Edg/131.0.0.0", "Rails 7.0.4.3 starts", "Version=48.1.2.3",
      "clickhouse-server:24.8.4.13", "opencv-python==4.8.0.76", "rack (2.2.6.4)", "v1.2.3.4",
      #"{"version":"1.2.3.4"}"#, "upgrading from 1.2.3.4 to 1.2.4.1", "27.01.05.12",
      "02:42:ac:11:00:02",
    ])
  func othersStay(text: String) {
    #expect(Self.redact(text) == text)
  }

  @Test func `The addresses of containers stay even in a public range`() {
    var redactor = Redactor(hidesAddresses: true)
    for network in ["172.40.0.2/23", "2001:db8:1::/64", "0.0.0.0/0"] {
      redactor.keep(network: network)
    }
    #expect(
      redactor.redact("172.40.1.9 172.40.2.9 2001:db8:1::5 2001:db8:2::5")
        == "172.40.1.9 <address-1> 2001:db8:1::5 <address-2>")
  }

  @Test(arguments: [("93.184.216.34", "from "), ("192.168.16.34", "from 192.168.16.")])
  func `A cut leaves no part of a public address`(address: String, shown: String) {
    #expect(SecretCut.text("from \(address) now".prefix(16)) == shown)
  }

  @Test func theyStayByDefault() {
    var redactor = Redactor()
    #expect(redactor.redact("from 8.8.8.8") == "from 8.8.8.8")
  }
}
