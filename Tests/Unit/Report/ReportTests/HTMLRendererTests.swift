import Diagnosis
import Findings
@testable import Rendering
@testable import ReportModel
import Foundation
import Testing
import TestSupport

#if canImport(FoundationXML)
import FoundationXML
#endif

struct HTMLRendererTests {
  @Test func textMatchesTheGoldenFile() throws {
    try expectGolden(
      HTMLRenderer().renderAnswer(.splitCluster),
      at: "Tests/Unit/Report/ReportTests/Goldens/split-cluster.html")
  }

  @Test(arguments: MarkdownRendererTests.reports.indices)
  func pageIsWellFormedAndMakesNoRequest(index: Int) {
    let html = HTMLRenderer().renderAnswer(MarkdownRendererTests.reports[index])
    let reader = PageReader()
    let parser = XMLParser(data: Data(html.utf8))
    parser.delegate = reader
    #expect(parser.parse(), "\(String(describing: parser.parserError)) line \(parser.lineNumber)")
    #expect(reader.foreign == [])
    #expect(reader.count["main"] == 1)
    #expect(reader.count["h1"] == 1)
    #expect(reader.links.isSubset(of: reader.anchors), "every link has its anchor")
    #expect(html.utf8.count < 2_000_000)
    #expect(reader.count["script"] == 1)
  }

  @Test func theHeadNamesTheServiceItsLineAndTheFix() throws {
    let head = try #require(
      HTMLRenderer().renderAnswer(.twoIncidents).split(separator: "<main").first)
    for part in ["<h1>api: ", "logs/api.log:23", "&lt;password-2&gt;", "<a href=\"#fix\">Fix"] {
      #expect(head.contains(part), "\(part)")
    }
  }

  @Test(arguments: [true, false])
  func servicesAreDrawnWhereTheyDependOnEachOther(hasDependencies: Bool) {
    var report = TriageReport.twoIncidents
    for index in report.assessment.services.indices where !hasDependencies {
      report.assessment.services[index].dependsOn = []
    }
    let html = HTMLRenderer().renderAnswer(report)
    #expect(html.contains("The fault begins at api.") == hasDependencies)
    #expect(html.contains(#"<td data-label="why">answers 502</td>"#))
  }

  @Test func aCycleOfDependenciesIsDrawn() {
    let services = [("a", "b"), ("b", "c"), ("c", "a")].map {
      ServiceStatus(name: $0, state: .healthy, reason: "", dependsOn: [$1, "absent"])
    }
    let html = HTMLServiceMap(services: services, incidents: []).html
    #expect(html.ranges(of: "class=\"arrow\"").count == 3)
  }

  @Test(arguments: ["text", "muted", "link", "bad", "caution", "good", "note", "added", "removed"])
  func everyTextCanBeReadInBothSchemes(name: String) {
    let page = HTMLRenderer().renderAnswer(.splitCluster)
    func colors(_ name: String) -> [String] {
      page.ranges(of: "--\(name): ").map { String(page[$0.upperBound...].prefix(7)) }
    }
    for ground in ["added", "removed"].contains(name) ? [name + "-ground"] : ["ground", "card"] {
      let contrasts = zip(colors(name), colors(ground)).map(Self.contrast)
      #expect(contrasts.count == 2 && contrasts.allSatisfy { $0 >= 4.5 })
    }
  }

  /// The contrast of two colours by WCAG 2.
  private static func contrast(_ one: String, _ other: String) -> Double {
    let levels = [one, other].map { color -> Double in
      let value = Int(color.dropFirst(), radix: 16) ?? 0
      let parts = [value >> 16, value >> 8 & 255, value & 255].map { part -> Double in
        let share = Double(part) / 255
        return share <= 0.03928 ? share / 12.92 : pow((share + 0.055) / 1.055, 2.4)
      }
      return 0.2126 * parts[0] + 0.7152 * parts[1] + 0.0722 * parts[2]
    }
    return ((levels.max() ?? 0) + 0.05) / ((levels.min() ?? 0) + 0.05)
  }
}

/// Counts elements and notes attributes that could fetch or run something.
private final class PageReader: NSObject, XMLParserDelegate {
  var count: [String: Int] = [:]
  var anchors: Set<String> = []
  var links: Set<String> = []
  var foreign: [String] = []

  func parser(
    _ parser: XMLParser, didStartElement name: String, namespaceURI: String?,
    qualifiedName: String?, attributes: [String: String]
  ) {
    count[name, default: 0] += 1
    if ["img", "link", "iframe", "object", "embed", "form", "base"].contains(name) {
      foreign.append(name)
    }
    for (key, value) in attributes {
      if key == "id" { anchors.insert(value) }
      if key == "href", value.hasPrefix("#") { links.insert(String(value.dropFirst())) }
      let fetches = (key == "href" && !value.hasPrefix("#")) || key == "src" || key == "style"
      if fetches || key.hasPrefix("on") { foreign.append("\(key)=\(value)") }
    }
  }
}
