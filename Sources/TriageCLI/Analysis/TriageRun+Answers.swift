import EvidenceFiles
import JSON
import Report
import Weaviate

extension TriageRun {
  /// Reads the saved responses of Weaviate's API.
  func apiResponses(
    _ inputs: inout [TriageReport.Input], _ problems: inout [String]
  ) -> [SavedResponse] {
    var files: [(path: String, bytes: [UInt8])] = []
    let empty = intake.files(.empty).filter { file in
      file.path.split(separator: "/").dropLast().contains("api")
    }
    for file in intake.files(.apiResponse) + empty {
      guard let bytes = contents(file, &inputs, &problems) else { continue }
      files.append((file.path, bytes))
    }
    let (answers, unknown) = SavedResponse.read(files)
    let statuses = Dictionary(answers.map { ($0.source, $0.status) }) { first, _ in first }
    let unknownPaths = Set(unknown)
    for file in files {
      let isUnknown = unknownPaths.contains(file.path)
      let status = statuses[file.path] ?? 0
      let isBroken = (200..<300).contains(status) && Self.isBrokenJSON(file)
      if isBroken {
        problems.append("\(file.path): this is no JSON, so the answer is not used; the rest is")
      }
      inputs.append(
        TriageReport.Input(
          path: file.path, format: EvidenceKind.apiResponse.format, bytes: file.bytes.count,
          used: !isUnknown && !isBroken,
          note: isUnknown ? "an answer of no known question" : isBroken ? "no JSON" : nil))
    }
    return answers
  }

  /// Readiness answers are saved with a `.json` name although they have no JSON body.
  private static func isBrokenJSON(_ file: (path: String, bytes: [UInt8])) -> Bool {
    guard file.path.hasSuffix(".json"), !file.bytes.isEmpty else { return false }
    let name = file.path.split(separator: "/").last ?? ""
    return !["ready.json", "live.json"].contains(name) && !JSONValue.canRead(file.bytes)
  }
}
