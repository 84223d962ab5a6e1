import Basics
import ComposeFile
import Docker
import Findings
import Live

/// The images that the engine has for a project; they are listed in the background.
struct EngineImages {
  private let source: LiveEvidence
  /// Whether the listing has only the names that the project uses.
  private let isFiltered: Bool
  private let listing: Background<[Substring]?>
  private let details: Background<[Substring]?>
  private let buildTimes: BuildTimes

  /// The engine adds up the size of each image for its list, which takes long on a busy machine.
  private static let listingSeconds: Double = 30

  /// Starts the requests; `others` are the images of the services without a container.
  init(_ source: LiveEvidence, of containers: [ContainerInspection], others: [String]) {
    self.source = source
    buildTimes = BuildTimes(source.environment)
    // Podman combines several filters in another way, and a first start may lack any image.
    isFiltered = !source.program.isPodman && !containers.isEmpty
    let wanted = isFiltered ? (containers.map(\.image) + others).distinct() : []
    listing = Background { Self.list(wanted, source) }
    let ids = containers.map { Self.bareID($0.imageID[...]) }.distinct()
      .filter { !$0.isEmpty && $0.allSatisfy(\.isHexDigit) }
    let names = containers.filter { $0.manifestDigest != nil }.map(\.image).distinct()
    let request = ["image", "inspect", "--format", ImageStamp.format, "--"] + ids + names
    // `image inspect` fails if one image is gone, and still describes the others.
    details = Background { ids.isEmpty ? nil : source.lines(request, mayFail: true) }
  }

  /// The id of each of the project's images by its full name; nil if the engine does not list them.
  var ids: [String: String]? { listing.value.map(Self.ids) }

  /// The same for all images of the engine, which it may have to list anew.
  func allIDs() -> [String: String]? {
    isFiltered ? Self.list([], source).map(Self.ids) : ids
  }

  /// The rows of the images with some names; without names, of all.
  private static func list(_ names: [String], _ source: LiveEvidence) -> [Substring]? {
    let filters = names.flatMap { name in
      // The engine compares its short form, in which only Docker Hub has no prefix.
      let host = name.hasPrefix("localhost/") ? "localhost/" : ""
      return ["--filter", "reference=" + host + fullName(name.prefix { $0 != "@" })]
    }
    let request = ["images", "--no-trunc", "--format", "{{.Repository}}:{{.Tag}} {{.ID}}"]
    return source.lines(request + filters, seconds: listingSeconds)
  }

  private static func ids(in rows: [Substring]) -> [String: String] {
    let pairs = rows.map { $0.split(separator: " ") }.filter { $0.count == 2 }
    return Dictionary(pairs.map { (fullName($0[0]), bareID($0[1])) }) { $1 }
  }

  /// When each image of a container was last built or tagged, by id; a cached build only tags it.
  var times: [String: Timestamp] {
    (details.value ?? []).map(ImageStamp.init).reduce(into: [:]) { times, stamp in
      times[stamp.id] = buildTimes.time(of: stamp)
    }
  }

  static func bareID(_ id: Substring) -> String { String(id.trimmingPrefix("sha256:")) }

  /// The name of an image with its tag, and without the prefixes of Docker Hub and Podman.
  static func fullName(_ image: Substring) -> String {
    let name = image.trimmingPrefix("localhost/").trimmingPrefix("docker.io/").trimmingPrefix(
      "library/")
    return String(name.lastPathPart?.contains(":") == true ? name : name + ":latest")
  }
}

extension ComposeService {
  /// The name of its image, which Compose derives for a service that is only built.
  func imageName(inProject project: String) -> String { image?.value ?? "\(project)-\(name)" }
}

extension LiveEvidence {
  /// The lines that `docker` prints; nil if it fails, unless it may.
  func lines(_ arguments: [String], mayFail: Bool = false, seconds: Double = 10) -> [Substring]? {
    let result = program.run(
      arguments, environment: environment, seconds: seconds, joinsErrors: false)
    guard result.status == 0 || mayFail else { return nil }
    return String(decoding: result.output, as: UTF8.self).split(separator: "\n")
  }
}
