@testable import LogImport
@testable import LogStream
import Testing

/// Exports of log servers are read as the lines that programs wrote, the oldest first.
struct ExportTests {
  private static let fatal = SavedFormTests.text[1]
  private static let quoted = fatal.replacing("\"", with: "\\\"")
  private static let stamped = "db  | 2026-11-23T00:21:28.668000000Z " + fatal

  @Test(arguments: [
    // Grafana
    #"[{"line":"LINE","timestamp":"1795393288668000000","date":"2026-11-23T00:21:28.668Z","fields":{"container":"db"}}]"#,
    // Loki
    #"{"status":"success","data":{"resultType":"streams","result":[{"stream":{"container":"db"},"values":[["1795393288668000000","LINE"]]}]}}"#,
    // CloudWatch
    #"{"events":[{"logStreamName":"ecs/db/0123","timestamp":1795393288668,"message":"LINE","eventId":"1"}]}"#,
    #"{"results":[[{"field":"@timestamp","value":"2026-11-23 00:21:28.668"},{"field":"@message","value":"LINE"},{"field":"@logStream","value":"db"}]]}"#,
    // Google Cloud
    #"[{"insertId":"a","textPayload":"LINE","timestamp":"2026-11-23T00:21:28.668Z","severity":"ERROR","resource":{"labels":{"container_name":"db"}}}]"#,
    // Datadog
    #"{"data":[{"id":"A","type":"log","attributes":{"timestamp":"2026-11-23T00:21:28.668Z","status":"error","service":"db","message":"LINE"}}]}"#,
    // Elasticsearch
    #"{"hits":{"hits":[{"_source":{"@timestamp":"2026-11-23T00:21:28.668Z","message":"LINE","container":{"name":"db"}}}]}}"#,
  ])
  func entriesInJSONAreLines(_ export: String) throws {
    let found = try SavedFormTests.read(export.replacing("LINE", with: Self.quoted))
    #expect(found.lines == [Self.stamped])
  }

  @Test func onlyAzuresOwnEnvelopeIsOpened() throws {
    let entry = #"{"TimeStamp": "2026-11-23T00:21:28.668Z", "Log": "F no till"}"# + "\n"
    #expect(try SavedFormTests.read(entry).lines.first?.hasSuffix("Z no till") == true)
    #expect(SavedFormTests.isPlain(entry.replacing("}", with: #","Till":7}"#)))
  }

  @Test(arguments: [
    "\"Date\",\"Line\",\"tsNs\",\"container\"\n\"x\",LINE,\"1795393288668000000\",\"db\"\n",
    "Date,Host,Service,Content\r\n\"2026-11-23T00:21:28.668Z\",\"h\",\"db\",LINE\r\n",
    "timestamp;message;container\n1795393288668;LINE;db\n",
  ])
  func cellsOfATableAreLines(_ table: String) throws {
    let cell = "\"" + Self.fatal.replacing("\"", with: "\"\"") + "\""
    #expect(try SavedFormTests.read(table.replacing("LINE", with: cell)).lines == [Self.stamped])
  }

  @Test func theNewestEntryComesLast() throws {
    let found = try SavedFormTests.read(
      "timestamp,message\n1795393288669,\"c\"\n1795393288668,\"b\nb\"\n1795393288668,\"a\"\n")
    #expect(found.lines.compactMap(\.last) == ["a", "b", "b", "c"])
    #expect(found.numbers == [5, 3, 3, 2])
  }

  @Test func recordsThatWereSpreadOverLinesAreOnOneEach() throws {
    let spread = SavedFormTests.json.map {
      $0.replacing(",\"", with: ",\n  \"").replacing("{\"action", with: "{\n  \"action")
        .replacing("\":", with: "\": ") + "\n"
    }
    #expect(try SavedFormTests.read(spread.joined()).lines == SavedFormTests.json)
    let list = "[\n" + spread.joined(separator: ",\n") + "]\n"
    #expect(try SavedFormTests.read(list).lines == SavedFormTests.json)
  }

  @Test func listsOfOtherThingsAreNoExport() {
    #expect(SavedFormTests.isPlain(#"[{"name":"a","size":1},{"name":"b","size":2}]"#))
    #expect(SavedFormTests.isPlain(#"{"name": "app", "version": "1.0.0", "scripts": {}}"#))
    #expect(SavedFormTests.isPlain("id,name\n1,a\n2,b\n"))
  }

  @Test func aTruncatedExportThrowsAfterItsLines() throws {
    let export = Array(
      #"[{"line":"a","timestamp":"1795393288668000000"},{"line":"b","timest"#.utf8)
    let form = try #require(SavedForm(head: export, size: export.count))
    let source = form.lines(of: MemorySource(export))
    var buffer = [UInt8](repeating: 0, count: 100)
    let count = try buffer.withUnsafeMutableBytes { bytes throws(LogStreamError) in
      try source.read(into: bytes)
    }
    #expect(
      String(decoding: buffer[..<count], as: UTF8.self) == "2026-11-23T00:21:28.668000000Z a\n")
    #expect(throws: LogStreamError.self) { try source.bytes(limit: 1) }
  }
}
