@testable import LogImport
import LogStream
import TestSupport
import Testing

/// What Windows PowerShell adds to standard error is undone.
struct PowerShellTests {
  private static let trace: [String] = [
    "Traceback (most recent call last):",
    "  File \"/srv/shelf/lending/late_fees/calculation.py\", line 4, in <module>",
    "    from shelf import loans, readers, reminders",
    "ImportError: cannot import name 'reminders' from 'shelf' (unknown location)",
  ]

  private static func cut(_ line: String, at width: Int) -> [String] {
    stride(from: 0, to: line.count, by: width).map { String(line.dropFirst($0).prefix(width)) }
  }

  private static func wrapped(_ line: String, at width: Int) -> [String] {
    var lines = [""]
    let words = line.split(separator: " ", omittingEmptySubsequences: false)
    for (index, bare) in words.enumerated() {
      let word = String(bare) + (index == words.count - 1 ? "" : " ")
      let last = lines.removeLast()
      let startsLine = word.count <= width && last.count + word.count > width
      lines += startsLine ? [last, word] : cut(last + word, at: width)
    }
    return lines
  }

  private static func saved(position: String, width: Int, wrap: (String, Int) -> [String])
    -> [String]
  {
    let top = ["docker : " + trace[0], position, "+ docker logs api > api.log 2>&1", "+ ~~~~~~~~"]
    let details = [
      "    + CategoryInfo          : NotSpecified: (\(trace[0]):String) [], RemoteException",
      "    + FullyQualifiedErrorId : NativeCommandError", " ",
    ]
    var lines = top.flatMap { wrap($0, width) }
    lines += details.flatMap { cut($0, at: width) }
    return lines + trace.dropFirst().flatMap { wrap($0, width) }
  }

  private static func restored(_ lines: [String]) throws -> [String]? {
    let bytes = Array(lines.joined(separator: "\r\n").utf8)
    guard let form = SavedForm(encodingOf: Array(bytes.prefix(64 << 10)), wasUTF16: true) else {
      return nil
    }
    let text = try form.lines(of: MemorySource(bytes)).bytes(limit: .max)
    return String(decoding: text, as: UTF8.self).split(separator: "\n").map(String.init)
  }

  @Test(arguments: [("    raise KeyError(", false), ("shop.errors.Missing", true)])
  func anExceptionBelowItsSourceLineIsNoRest(line: String, isRest: Bool) {
    let wrap = PowerShellWrap(longestLine: line.count, isWrapped: true)
    #expect(wrap.isContinued(Array(line.utf8), by: Array("KeyError: 7".utf8)) == isRest)
  }

  @Test(arguments: 0..<20) func linesThatWereWrappedBetweenWordsAreWhole(seed: Int) throws {
    var random = SeededGenerator(seed: seed)
    let width = 21 + random.below(100)
    let lines = Self.saved(position: "En línea: 1 Carácter: 1", width: width, wrap: Self.wrapped)
    #expect(try Self.restored(lines) == Self.trace, "width \(width)")
  }

  @Test(arguments: [21, 34, 60]) func linesThatWereCutAtTheEdgeAreWhole(width: Int) throws {
    let lines = Self.saved(position: "위치 줄:1 문자:1", width: width, wrap: Self.cut)
    #expect(try Self.restored(lines) == Self.trace)
  }

  @Test func aHeaderMayFollowMuchStandardOutput() throws {
    let output = [String](repeating: String(repeating: "sold a book ", count: 100), count: 60)
    let lines = Self.saved(position: "At line:1 char:1", width: 40, wrap: Self.wrapped)
    #expect(try Self.restored(output + lines + output) == output + Self.trace + output)
  }

  @Test func aHeaderMayHaveLostItsFirstLine() throws {
    let lines = Self.saved(position: "At line:1 char:1", width: 60, wrap: Self.wrapped)
    #expect(try Self.restored(Array(lines.dropFirst())) == Array(Self.trace.dropFirst()))
  }

  @Test func theHeaderOfAnotherProgramStays() throws {
    let lines = [
      "building", "npm : no script", "At line:1 char:1", "+ npm start 2>&1", "+ ~~~~~~~~~",
      "    + CategoryInfo          : NotSpecified: (no script:String) [], RemoteException",
      "    + FullyQualifiedErrorId : NativeCommandError",
    ]
    #expect(try Self.restored(lines) == nil)
  }

  @Test func anErrorOfPowerShellItselfStays() throws {
    let lines = [
      "docker : The term 'docker' is not recognized", "At line:1 char:1", "+ docker ps",
      "    + CategoryInfo          : ObjectNotFound: (docker:String) []",
      "    + FullyQualifiedErrorId : CommandNotFoundException",
    ]
    #expect(try Self.restored(lines) == nil)
  }
}
