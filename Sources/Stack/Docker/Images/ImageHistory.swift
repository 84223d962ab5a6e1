import Basics
package import Findings
import JSON

/// What the engine still knows of the time before a container got its image.
package struct ImageHistory: Codable, Equatable, Sendable {
  package struct Image: Codable, Equatable, Sendable {
    /// What `image:` needs to run it: a version's tag, a digest, or else its id; nil if it is gone.
    package var reference: String?
    /// The version in its labels, variables or tag, or else the day of its build.
    package var version: String
  }

  package var present: Image
  /// When the present image was pulled or tagged.
  package var arrived: Timestamp
  /// Whether that is only the time of its build, since the classic store does not note a pull.
  package var isArrivalUnknown: Bool?
  /// The image of the good state, or else the last one of the same program before the present one.
  package var former: Image?
  /// Whether a good state shows that the service ran the former image.
  package var isFormerKnown: Bool?
  /// The tags of its repository that the engine has.
  package var tags: [String]?
  /// Whether a volume of the container was created before the image arrived.
  package var hasOlderData: Bool

  /// Reads the output of `image inspect`; nil if it lacks the container's image.
  ///
  /// `good` is another image with which the service has worked.
  package init?(
    of container: ContainerInspection, images json: [UInt8], dataSince: Timestamp?,
    good: (id: String, version: String?)? = nil
  ) {
    let repository = ImageReference(container.image).repository
    let images = (JSONValue(json)?.elements ?? []).compactMap { InspectedImage($0, in: repository) }
    guard let own = images.first(where: { container.imageID.hasSuffix($0.id) }) else { return nil }
    (present, arrived) = (own.summary, own.arrived)
    isArrivalUnknown = own.arrived == own.built ? true : nil
    tags = images.flatMap(\.names)
    if let good {
      let gone = good.version.map { version in Image(reference: nil, version: version) }
      former = images.first { image in good.id.hasSuffix(image.id) }?.summary ?? gone
      isFormerKnown = true
    } else {
      former = own.predecessor(among: images)?.summary
    }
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
  let isTagged: Bool
  /// The label or the variable that names its program.
  let program: String?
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
    isTagged = !json["RepoTags"].elements.isEmpty
    let labels = json["Config"]["Labels"].members.compactMapValues(\.text)
    let variables = json["Config"]["Env"].texts
    program =
      ImageVersion.title(of: repository, labels: labels)
      ?? ImageVersion.variable(of: repository, among: variables)?.name
    let version = ImageVersion.of(repository, labels: labels, variables: variables)
    let fixed = names.first { ImageReference($0).version != nil || ImageReference($0).hasDigest }
    // Without its prefix, YAML would read an id such as 123456e78901 as a number.
    summary = ImageHistory.Image(
      reference: fixed ?? "sha256:\(id.prefix(12))",
      version: version ?? fixed.flatMap { ImageReference($0).version }
        ?? "the build of \(day.prefix(16).replacing("T", with: " "))")
  }

  /// An image that has lost its tag comes first, since one with a tag may be that of another project.
  func predecessor(among images: [InspectedImage]) -> InspectedImage? {
    // The containerd store drops all names of an image whose tag has moved on.
    let related = images.filter { other in
      !other.names.isEmpty || !other.isTagged && other.program != nil && other.program == program
    }
    let replaced = related.filter { other in !other.isTagged && other.arrived < arrived }
    return replaced.max { one, other in one.arrived < other.arrived }
      ?? related.filter { other in other.built < built }.max { one, other in one.built < other.built
      }
  }
}
