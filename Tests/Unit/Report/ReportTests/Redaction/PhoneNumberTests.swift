import Redaction
import Testing

struct PhoneNumberTests {
  private static func redact(_ text: String) -> String {
    var redactor = Redactor()
    return redactor.redact(text)
  }

  @Test(arguments: [
    ("call % now", "+44 7700 900106"), ("to=% 200 12ms", "+14155552671"),
    ("% 500 17", "+1 (415) 555-2671"), ("(%)", "+49 (0)30 1234-5678"), ("%.", "+33 1 23 45 67 89"),
    ("ring %", "(415) 555-2671"), ("ring %", "415-555-2671"), ("ring %", "07700 900106"),
    (#"{"phoneNumber":"%"}"#, "0301234567"), (#"{\"mobile\":\"%\"}"#, "0171/2345678"),
    ("Key (phone)=(%) already exists", "5550123456"), ("<tel>%</tel>", "555 0123"),
    ("GET /sms?to=%&a=1", "%2B447700900106"), (#"{"to":"%"}"#, #"\u002B447700900106"#),
  ])
  func `A number is hidden, and nothing around it`(form: String, number: String) {
    #expect(
      Self.redact(form.replacing("%", with: number)) == form.replacing("%", with: "<phone-1>"))
  }

  @Test(arguments: [
    "2027-01-05T15:12:27+01:00", "[05/Jan/2027:15:12:27 +1000] 200 5123",
    "15:12:27 +1100 200 51234",
    "m=+1234.567890123", "ts=1799160772", "order 4155552671", "order_id=415-555-2671",
    "+1073741824000 bytes", "+2027-01-05 15:12", "+192.168.100.200", "phone_id=12345678",
    "phone 2027-01-05 15:12:27", "hotel=12345678", "client mobile 1799160772",
    "1.2.3+20270105151227",
    "550e8400-e29b-41d4-a716-446655440000", "200 1234 5678",
  ])
  func `Times, ids and counts stay`(text: String) {
    #expect(Self.redact(text) == text)
  }

  @Test func `A number in JSON stays a valid member`() {
    #expect(Self.redact(#"{"phone":447700900106}"#) == #"{"phone":"<phone-1>"}"#)
  }
}
