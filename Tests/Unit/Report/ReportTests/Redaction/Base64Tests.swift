@testable import Redaction
import Testing

/// Logs hold base64 in forms that Foundation's decoder rejects.
struct Base64Tests {
  @Test(
    arguments: [
      ("YWJj", "abc"), ("YWI=", "ab"), ("YWI", "ab"), ("YQ==", "a"), ("YWJjZ", "abc"),
      ("Pz8/Pj4+", "???>>>"), ("Pz8_Pj4-", "???>>>"),
    ])
  func unpaddedCutAndURLSafeTextsAreDecoded(text: String, decoded: String) {
    #expect(Base64.decode(ArraySlice(text.utf8)) == Array(decoded.utf8))
  }

  @Test func otherBytesAreNoBase64() {
    #expect(Base64.decode(ArraySlice("YW.j".utf8)) == nil)
  }
}
