@testable import LogStream
import Testing

/// A record beyond the limits loses its middle, not its end.
struct LongRecordTests {
  private static func frames(_ line: String, _ count: Int = 1200) -> String {
    String(repeating: line + "\n", count: count)
  }

  private static let traceback = "Traceback (most recent call last):\n"
  private static let pythonFrame = "  File \"a.py\", line 1, in f"
  private static let javaFrame = "\tat shop.Orders.save(Orders.java:1)"

  @Test func aLongTracebackEndsWithItsException() {
    let text = Self.traceback + Self.frames(Self.pythonFrame, 5000) + "KeyError: 'x'\nnext\n"
    let (found, statistics) = records(Array(text.utf8))
    #expect(found.map { $0.text.suffix(4) } == [" 'x'", "next"])
    #expect(found[0].text.count { $0 == "\n" } < RecordAssembler.lineLimit + RecordTail.maxLines)
    #expect(found[0].text.utf8.count + statistics.cutRecordBytes + 6 == text.utf8.count)
  }

  @Test func everyCauseOfALongJavaTraceIsKept() {
    let causes = ["Caused by: java.sql.SQLException: no", "Caused by: java.io.IOException: db"]
    let text =
      "java.lang.IllegalStateException: x\n" + Self.frames(Self.javaFrame)
      + causes.map { $0 + "\n" + Self.frames(Self.javaFrame) }.joined()
    let found = records(text)
    #expect(found.count == 1)
    #expect(causes.allSatisfy(found[0].text.suffix(500).contains))
  }

  @Test func anExceptionBetweenTwoLongTracebacksIsKept() {
    let long = Self.traceback + Self.frames(Self.pythonFrame)
    let joiner = "\n\nDuring handling of the above exception, another exception occurred:\n\n"
    let found = records(long + "OSError: first" + joiner + long + "KeyError: second\n")
    #expect(found.count == 1)
    #expect(found[0].text.contains("\nOSError: first\n"))
    #expect(found[0].text.hasSuffix("\nKeyError: second"))
  }

  @Test func anOverLongLastLineKeepsItsStart() {
    let last = "ValueError: " + String(repeating: "x", count: RecordAssembler.byteLimit)
    let found = records(Self.traceback + Self.frames(Self.pythonFrame, 2) + last + "\n")
    #expect(found.map { $0.text.hasSuffix("\n" + last.prefix(RecordTail.maxLineBytes)) } == [true])
  }

  @Test func aRecordWithinTheLimitsIsWhole() {
    let text = "java.lang.IllegalStateException: x\n" + Self.frames(Self.javaFrame, 999)
    let (found, statistics) = records(Array(text.utf8))
    #expect(found.map { $0.text + "\n" } == [text])
    #expect(statistics.cutRecordBytes == 0)
  }
}
