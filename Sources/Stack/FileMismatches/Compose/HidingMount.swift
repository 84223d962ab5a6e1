import Basics
import Builds
import ComposeFile
import StackModel

/// Corrects a mount that hides a file of the image.
struct HidingMount {
  let mount: VolumeMount
  /// Whether a check has seen that its folder has no entries.
  let isEmpty: Bool
  let compose: SourceText
  let build: Build

  private var lines: ClosedRange<Int> { compose.lines(of: mount.origin) }

  /// The mismatch with its correction; a mount that may hold data gets no edit.
  ///
  /// The file lies at `inner` below the mount, and has no origin if a step of the build makes it.
  func corrected(_ mismatch: FileMismatch, hiding inner: String, copiedFrom origin: String?)
    -> FileMismatch
  {
    let byHand = mismatch.corrected(
      "Mount only the folders below \(mount.target) that hold your sources or data",
      needsBuild: false)
    guard let source = mount.projectSource, let written = mount.source else { return byHand }
    let isAbsent = build.listing.presence(of: source) == .absent
    let holdsContext = source.isEmpty || build.options.context.isWithin(source)
    guard isEmpty || isAbsent || holdsContext else { return byHand }
    if let origin, origin == inner || origin.hasSuffix("/" + inner) {
      let folder = String(origin.dropLast(inner.count).dropLast())
      let new = folder.isEmpty ? "." : "./" + folder
      let edited = [written, "./" + source, "./", "."].firstResult { old in
        compose.replacing("\(old):\(mount.target)", with: "\(new):\(mount.target)", in: lines)
      }
      guard edited != nil, new.isPlainName, !compose.path.contains("/") else { return byHand }
      return mismatch.corrected(
        "Mount \(new), which has that file, in place of \(written)", by: edited, needsBuild: false)
    }
    guard holdsContext, let edited = withoutMount else { return byHand }
    return mismatch.corrected(
      "Remove the mount, so that the service runs the files of its image", by: edited,
      caution:
        "If the service keeps data in \(mount.target), mount that data's folder instead. Otherwise a new container loses it.",
      needsBuild: false)
  }

  /// Nil unless the mount is an item of a list, on lines of its own.
  private var withoutMount: SourceText? {
    guard compose[lines.lowerBound].trimmingBlanks.hasPrefix("- ") else { return nil }
    let rest = compose.allLines.filter { number in
      let text = compose[number].trimmingBlanks
      return !text.isEmpty && text.first != "#"
    }
    guard let before = rest.last(where: { number in number < lines.lowerBound }) else { return nil }
    let after = rest.first { number in number > lines.upperBound } ?? 0
    let isOnly =
      compose[before].trimmingBlanks == "volumes:" && !compose[after].trimmingBlanks.hasPrefix("- ")
    return compose.replacing((isOnly ? before : lines.lowerBound)...lines.upperBound, with: [])
  }
}
