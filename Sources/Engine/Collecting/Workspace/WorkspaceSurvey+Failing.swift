import Basics
import Docker
import Findings

/// The questions that are worth their time only for a container in trouble.
extension WorkspaceSurvey {
  private static let maxImages = 16

  func imageHistory(of container: ContainerInspection, good: GoodState?) -> ImageHistory? {
    let image = ImageReference(container.image)
    // Inspecting an image is slow, so the title narrows down those without a tag.
    let key = ImageVersion.titleLabel
    let title: [String] = container.labels[key].map { ["--filter", "label=\(key)=\($0)"] } ?? []
    let filters: [[String]] = [["reference=\(image.repository)"], ["dangling=true"] + title]
    let ids = filters.flatMap { filter in
      (source.lines(["images", "--quiet", "--filter"] + filter) ?? []).prefix(Self.maxImages)
    }
    let all =
      [container.imageID, good?.imageID].compactMap(\.self) + ids.map(String.init).distinct()
    let json = (source.lines(["image", "inspect", "--"] + all, mayFail: true) ?? []).joined(
      separator: "\n")
    let volumes = container.mounts.filter(\.isWritable).compactMap(\.name)
    let request = ["volume", "inspect", "--format", "{{json .CreatedAt}}", "--"] + volumes
    let created = (volumes.isEmpty ? [] : source.lines(request) ?? []).compactMap {
      Timestamp(rfc3339: String($0.trimming { $0 == "\"" }))
    }
    return ImageHistory(
      of: container, images: Array(json.utf8), dataSince: created.min(),
      good: good.map { state in (state.imageID, state.version) })
  }

  /// The files of the project whose names are in a log; one of them may have lost its mount.
  func files(namedIn log: ArraySlice<UInt8>) -> [String] {
    let words = Set(log.split { !$0.isAlphanumeric(or: "_-.") })
    let named = folder.files(below: "").filter {
      words.contains(ArraySlice(($0.lastPathPart ?? $0).utf8))
    }
    return Array(named.prefix(Self.maxFiles))
  }
}

extension ContainerInspection {
  var isInTrouble: Bool {
    state.hasFailed || restartCount > 0 || state.health?.status == "unhealthy"
  }
}
