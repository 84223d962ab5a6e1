import Basics
package import Findings
import JSON

/// What the engine still knows of the time before a container got its image.
package struct ImageHistory: Codable, Equatable, Sendable {
  package struct Image: Codable, Equatable, Sendable {
    /// What `image:` needs to run it: a version's tag, a digest, or else its id.
    package var reference: String
    /// The version in its labels or tag, or else the day of its build.
    package var version: String
  }

  package var present: Image
  /// When the present image was pulled or tagged.
  package var arrived: Timestamp
  /// Whether that is only the time of its build, since the classic store does not note a pull.
  package var isArrivalUnknown: Bool?
  /// The newest image of the same program that was built before the present one.
  package var former: Image?
  /// Whether a volume of the container was created before the image arrived.
  package var hasOlderData: Bool

  /// Reads the output of `image inspect`; nil if it lacks the container's image.
  package init?(of container: ContainerInspection, images json: [UInt8], dataSince: Timestamp?) {
    let repository = ImageReference(container.image).repository
    let images = (JSONValue(json)?.elements ?? []).compactMap { InspectedImage($0, in: repository) }
    guard let own = images.first(where: { container.imageID.hasSuffix($0.id) }) else { return nil }
    // The containerd store drops all names of an image whose tag has moved on.
    let earlier = images.filter {
      $0.built < own.built && (!$0.names.isEmpty || $0.title != nil && $0.title == own.title)
    }
    (present, arrived) = (own.summary, own.arrived)
    isArrivalUnknown = own.arrived == own.built ? true : nil
    former = earlier.max { $0.built < $1.built }?.summary
    // The time of a volume has no fraction of a second.
    hasOlderData = dataSince.map { own.arrived.seconds(since: $0) > 1 } ?? false
  }
}

private struct InspectedImage {
  let id: String
  let built: Timestamp
  let arrived: Timestamp
  /// Its tags and digests in one repository.
  let names: [String]
  let title: String?
  let summary: ImageHistory.Image

  init?(_ json: JSONValue, in repository: String) {
    guard let fullID = json["Id"].text, let day = json["Created"].text,
      let created = Timestamp(rfc3339: day)
    else { return nil }
    (id, built) = (String(fullID.trimmingPrefix("sha256:")), created)
    let tagged = json["Metadata"]["LastTagTime"].text.flatMap { Timestamp(rfc3339: $0) }
    arrived = max(created, tagged ?? created)
    names = (json["RepoTags"].elements + json["RepoDigests"].elements).compactMap(\.text)
      .filter { ImageReference($0).repository == repository }
    // An image inherits the labels of its base, which then name another program.
    let labels = json["Config"]["Labels"]
    let labelled = labels["org.opencontainers.image.title", "org.opencontainers.image.source"].text
    let name = ImageReference(repository).name
    title = labelled.flatMap { $0.lowercased().contains(name) ? $0 : nil }
    let version = title == nil ? nil : labels["org.opencontainers.image.version"].text
    let fixed = names.first { ImageReference($0).version != nil || ImageReference($0).hasDigest }
    // Without its prefix, YAML would read an id such as 123456e78901 as a number.
    summary = ImageHistory.Image(
      reference: fixed ?? "sha256:\(id.prefix(12))",
      version: version ?? fixed.flatMap { ImageReference($0).version }
        ?? "the build of \(day.prefix(16).replacing("T", with: " "))")
  }
}
