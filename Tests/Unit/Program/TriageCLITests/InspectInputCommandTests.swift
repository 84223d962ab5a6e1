@testable import TriageCLI
import Foundation
import Testing

@Suite("inspect-input shows what is read of an input")
struct InspectInputCommandTests {
  private func folder(_ files: [String: String]) throws -> URL {
    let url = FileManager.default.temporaryDirectory.appending(path: "inspect-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
    for (name, text) in files { try Data(text.utf8).write(to: url.appending(path: name)) }
    return url
  }

  private static let log = """
    {"log":"one\\n","stream":"stdout","time":"2026-11-23T00:00:01.5Z"}
    {"log":"broken
    {"log":"two\\n","stream":"stdout","time":"2026-11-23T00:00:02Z"}

    """

  @Test("JSON that parses, with books that balance")
  func json() throws {
    let url = try folder(["a \"b\"-json.log": Self.log])
    defer { try? FileManager.default.removeItem(at: url) }
    let outcome = InspectInputCommand.run(arguments: ["--format", "json", url.path])
    let object = try #require(
      JSONSerialization.jsonObject(with: Data(outcome.output.utf8)) as? [String: Any])
    let files = try #require(object["files"] as? [[String: Any]])
    let file = try #require(files.first)
    #expect(file["path"] as? String == "a \"b\"-json.log")
    let parts = ["readBytes", "damagedBytes", "cutBytes", "skippedBytes"].compactMap {
      file[$0] as? Int
    }
    #expect(parts.count == 4)
    #expect(parts.reduce(0, +) == file["bytes"] as? Int)
    #expect(file["formats"] as? [String] == ["json-file"])
    #expect(file["size"] as? Int == file["bytes"] as? Int)
    let total = try #require(object["total"] as? [String: Any])
    #expect(total["bytes"] as? Int == Self.log.utf8.count)
  }

  @Test("all that a source may have is counted, in both forms")
  func everything() throws {
    let piece = String(repeating: "p", count: 16_384)
    func entry(_ text: String) -> String {
      #"{"log":"\#(text)","stream":"stdout","time":"2026-11-23T00:00:01.5Z"}"# + "\n"
    }
    let long = String(repeating: "l", count: 3 << 19) + "\n"
    let sound = "\u{FEFF}" + entry(piece) + entry("end\\n")
    let text = sound + "{\"log\":\"bad\n" + long
    let url = try folder(["x-json.log": text])
    defer { try? FileManager.default.removeItem(at: url) }
    let table = InspectInputCommand.run(arguments: [url.path])
    for note in [
      "2 pieces of long lines put together", "11 bytes at offset \(sound.utf8.count) left out",
      "1 lines longer than 1 MiB cut, 524288 bytes in all", ", 3 skipped",
    ] {
      #expect(table.output.contains(note), "\(table.output)")
    }
    let outcome = InspectInputCommand.run(arguments: ["--format", "json", url.path])
    let object = try #require(
      JSONSerialization.jsonObject(with: Data(outcome.output.utf8)) as? [String: Any])
    let file = try #require((object["files"] as? [[String: Any]])?.first)
    let parts = ["readBytes", "damagedBytes", "cutBytes", "skippedBytes", "unreadBytes"]
    #expect(parts.compactMap { file[$0] as? Int }.reduce(0, +) == text.utf8.count)
    #expect(file["joinedPieces"] as? Int == 2)
    #expect(file["cutLines"] as? Int == 1)
  }
}
