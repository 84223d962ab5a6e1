import ReportModel
@testable import Rendering
import Testing

struct LogExcerptTests {
  @Test(arguments: [
    ("plain line", "plain line"),
    (#"{"level":"info","msg":"ready","time":"x"}"#, "info: ready"),
    (
      #"{"build_wv_version":"1","level":"error","msg":"no \"x\"","error":"a\nb","n":{"k":[1,2]}}"#,
      #"error: no "x" error=a b n={"k":[1,2]}"#
    ),
    (#"{"msg":"cut off he"#, "cut off he"),
    (#"{"msg":"m","servers":["a","b…"#, #"m servers=["a","b…"#),
    (
      #"…"error":"no such host","level":"warning","msg":"no join"}"#,
      "warning: no join error=no such host"
    ),
    (#"…"error":"no key","path":"/a"#, "no key path=/a"),
    (#"…"a" is no record"#, #"…"a" is no record"#),
    (#"{"a":1}"#, #"{"a":1}"#),
    ("{", "{"), (#"{"msg"#, #"{"msg"#), ("{]},\"", "{]},\""),
    (#"{"message":"hi"}"#, "hi"),
  ])
  func theMessageComesFirst(line: String, excerpt: String) {
    #expect(LogExcerpt.of(line) == excerpt)
  }

  @Test(arguments: [("003e", ">"), ("001b", nil), ("202e", nil)] as [(String, String?)])
  func onlyAPrintableEscapeIsResolved(code: String, shown: String?) {
    let escape: String = "\\u\(code)"
    #expect(LogExcerpt.of(#"{"msg":"a\#(escape)b"}"#) == "a\(shown ?? escape)b")
  }
}
