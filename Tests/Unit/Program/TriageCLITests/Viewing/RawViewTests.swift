@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// `view --raw` loses and invents no line, whatever the form of its source.
struct RawViewTests {
  enum Form: CaseIterable {
    case plain, stamped, jsonFile, containerRuntime, compose, composeByService, gzip, archive,
      rotated
  }

  private struct Line {
    var service: String
    var stamp: String
    var text: String
  }

  private static let services = ["api", "db", "worker"]

  /// The lines of one record; the long traces exceed what an analysis keeps of one.
  private static func record(_ number: Int, _ chance: inout SeededGenerator) -> [String] {
    let frames = chance.below(40) == 0 ? 1200 : 1 + chance.below(6)
    let kinds: [[String]] = [
      ["INFO order \(number) stored"], ["same again"], ["same again", "same again", "same again"],
      [#"{"level":"warn","msg":"slow \"query\"","n":\#(number)}"#],
      ["level=info msg=ready n=\(number)"],
      [""], ["", "", "  "], ["\tindented \(number)"], ["größer als \(number) 日本語"],
      ["{broken \(number)"],
      ["    2026-01-01T09:00:00.000Z [INFO]  indented header \(number)"],
      [String(repeating: "long \(number) ", count: 900)],
      [
        "Traceback (most recent call last):", "  File \"a.py\", line 1, in f", "",
        "KeyError: \(number)", "",
      ],
      ["ERROR failed", "java.lang.IllegalStateException: \(number)"]
        + (0..<frames).map { "\tat shop.Till.add(Till.java:\($0))" },
      [
        "panic: boom", "", "goroutine 1 [running]:", "main.main()", "\t/app/main.go:9 +0x1d", "",
        "", "", "", "",
      ],
    ]
    return kinds[chance.below(kinds.count)]
  }

  private static func lines(seed: Int) -> [Line] {
    var chance = SeededGenerator(seed: seed)
    return (0..<240).flatMap { number -> [Line] in
      let service = services[number < services.count ? number : chance.below(services.count)]
      let texts = number < services.count ? ["INFO starting"] : record(number, &chance)
      return texts.map { Line(service: service, stamp: MadeStack.time(number), text: $0) }
    }
  }

  private static func written(_ line: Line, as form: Form) throws -> String {
    switch form {
    case .plain: return line.text
    case .stamped, .gzip, .archive, .rotated: return "\(line.stamp) \(line.text)"
    case .containerRuntime: return "\(line.stamp) stdout F \(line.text)"
    case .compose, .composeByService: return "\(line.service)-1  | \(line.stamp) \(line.text)"
    case .jsonFile:
      let text = String(decoding: try JSONEncoder().encode(line.text + "\n"), as: UTF8.self)
      return #"{"log":\#(text),"stream":"stdout","time":"\#(line.stamp)"}"#
    }
  }

  /// Saves the lines, and returns the path to view.
  private static func save(_ lines: [Line], as form: Form, in folder: TemporaryFolder) throws
    -> String
  {
    func write(_ name: String, _ lines: some Sequence<Line>) throws {
      try folder.write("logs/" + name, lines.map { try written($0, as: form) + "\n" }.joined())
    }
    let byService = services.map { service in lines.filter { $0.service == service } }
    switch form {
    case .compose: try write("all.log", lines)
    case .composeByService: try write("all.log", byService.joined())
    case .rotated:
      for (service, own) in zip(services, byService) {
        try write(service + ".log.1", own.prefix(own.count / 2))
        try write(service + ".log", own.dropFirst(own.count / 2))
      }
    default: for (service, own) in zip(services, byService) { try write(service + ".log", own) }
    }
    if form == .gzip { try #require(try folder.shell("gzip logs/*") == 0) }
    if form == .archive { try #require(try folder.shell("tar czf logs.tgz logs") == 0) }
    return folder.path + (form == .archive ? "/logs.tgz" : "/logs")
  }

  private static func view(_ arguments: [String]) -> [String] {
    let output = ViewCommand.run(arguments: arguments + ["--raw"]).output
    return output.split(separator: "\n", omittingEmptySubsequences: false).dropLast().map(
      String.init)
  }

  @Test(arguments: Sweep.of(Form.allCases, few: 4), Sweep.of([1, 2], few: 1))
  func eachLineIsShownOnceInItsOrder(form: Form, seed: Int) throws {
    let (lines, folder) = (Self.lines(seed: seed), try TemporaryFolder())
    let path = try Self.save(lines, as: form, in: folder)
    let (shown, wanted) = (Self.view([path]).sorted(), lines.map(\.text).sorted())
    let isSame = shown == wanted
    #expect(isSame, "\(shown.count) of \(wanted.count) lines")
    // A line that continues a record stands with it, so only each service has an exact order.
    for service in Self.services {
      let own = lines.filter { $0.service == service }.map(\.text)
      let isInOrder = Self.view([path, "--service", service]) == own
      #expect(isInOrder, "\(service)")
    }
  }
}
