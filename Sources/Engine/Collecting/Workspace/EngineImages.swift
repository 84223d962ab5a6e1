import Basics
import Docker
import Findings
import Live

/// The images that the engine has; they are listed in the background.
struct EngineImages {
  private let listing: Background<[Substring]?>
  private let details: Background<[Substring]?>
  private let buildTimes: BuildTimes

  /// The engine adds up the size of each image for its list, which takes long on a busy machine.
  private static let listingSeconds: Double = 30

  /// Starts the requests.
  init(_ source: LiveEvidence, of containers: [ContainerInspection]) {
    buildTimes = BuildTimes(source.environment)
    listing = Background {
      let request = ["images", "--no-trunc", "--format", "{{.Repository}}:{{.Tag}} {{.ID}}"]
      return source.lines(request, seconds: Self.listingSeconds)
    }
    let ids = containers.map { Self.bareID($0.imageID[...]) }.distinct()
      .filter { !$0.isEmpty && $0.allSatisfy(\.isHexDigit) }
    let names = containers.filter { $0.manifestDigest != nil }.map(\.image).distinct()
    let request = ["image", "inspect", "--format", ImageStamp.format, "--"] + ids + names
    // `image inspect` fails if one image is gone, and still describes the others.
    details = Background { ids.isEmpty ? nil : source.lines(request, mayFail: true) }
  }

  /// The id of each image by its full name; nil if the engine does not list them.
  var ids: [String: String]? {
    listing.value.map { rows in
      let pairs = rows.map { $0.split(separator: " ") }.filter { $0.count == 2 }
      return Dictionary(pairs.map { (Self.fullName($0[0]), Self.bareID($0[1])) }) { $1 }
    }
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

extension LiveEvidence {
  /// The lines that `docker` prints; nil if it fails, unless it may.
  func lines(_ arguments: [String], mayFail: Bool = false, seconds: Double = 10) -> [Substring]? {
    let result = program.run(
      arguments, environment: environment, seconds: seconds, joinsErrors: false)
    guard result.status == 0 || mayFail else { return nil }
    return String(decoding: result.output, as: UTF8.self).split(separator: "\n")
  }
}
