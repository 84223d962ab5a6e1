import Findings
import Platform

/// The id of an image, and when it was last built or tagged; a cached build only tags it.
struct ImageStamp {
  /// The template of `docker image inspect` whose lines it reads.
  static let format: String = "{{.Id}} {{json .Created}} {{json .Metadata}}"

  let id: String
  let time: Timestamp?

  init(_ line: Substring) {
    id = EngineImages.bareID(line.prefix { $0 != " " })
    time = line.split(separator: "\"").compactMap { Timestamp(rfc3339: String($0)) }.max()
  }
}

/// The times that images had before a repair tagged them, which would otherwise pass for a build.
struct BuildTimes {
  private struct Entry: Codable {
    let id: String
    let built: Timestamp
    let tagged: Timestamp
  }

  private let file: StateFile?
  private let entries: [Entry]

  private static let maxEntries = 200

  init(_ environment: [String: String]) {
    file = StateFolder.path(environment).map { folder in StateFile(folder + "/image-times") }
    entries = file?.value() ?? []
  }

  func time(of stamp: ImageStamp) -> Timestamp? {
    guard let time = stamp.time else { return nil }
    return entries.last { entry in entry.id == stamp.id && time <= entry.tagged }?.built ?? time
  }

  /// A repair does not depend on the list, so a failure to write it is not reported.
  func noteTag(from before: ImageStamp, to after: ImageStamp) {
    guard let built = time(of: before), let tagged = after.time else { return }
    let all = entries + [Entry(id: after.id, built: built, tagged: tagged)]
    try? file?.write(json: Array(all.suffix(Self.maxEntries)))
  }
}
