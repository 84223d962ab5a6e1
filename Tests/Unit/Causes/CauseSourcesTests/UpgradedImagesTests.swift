import Diagnosis
import Findings
import Intake
import Testing

@testable import CauseSources
@testable import Docker

/// A service fails after its image was replaced; its volume is older than the image.
struct UpgradedImagesTests {
  private static let day = 86_400

  /// The image was built thirty days ago; `tagged` is the second of its pull, if the engine notes it.
  private func causes(tagged: Int?, editedAt edit: Int, _ failureClass: FailureClass? = nil)
    -> [String]
  {
    var stack = SourceStack("db: {image: 'postgres:latest'}")
    stack.add("db", exit: 1) { ($0.image, $0.imageID) = ("postgres:latest", "sha256:aa") }
    let pull = tagged.map { #","Metadata":{"LastTagTime":"\#(SourceStack.time($0))"}"# } ?? ""
    let images = """
      [{"Id":"sha256:aa","Created":"\(SourceStack.time(-30 * Self.day))",\
      "RepoTags":["postgres:latest","postgres:18"]\(pull)}]
      """
    var known = Workspace.Service()
    known.imageHistory = ImageHistory(
      of: stack.containers[0], images: Array(images.utf8),
      dataSince: SourceStack.time(-90 * Self.day))
    known.files = [.init(path: "compose.yaml", role: .settings, saved: SourceStack.time(edit))]
    stack.workspace?.services["db"] = known
    stack.fail("db", "FATAL: unrecognized configuration parameter", failureClass)
    return stack.causes { UpgradedImages(stack: $0) }
  }

  @Test func aTagAfterTheContainersCreationIsNoUpdate() {
    #expect(causes(tagged: 150, editedAt: -10 * Self.day) == [])
  }

  @Test(arguments: [90, nil])
  func anOldEditDoesNotSpeakAgainstTheImage(tagged: Int?) {
    #expect(
      causes(tagged: tagged, editedAt: -10 * Self.day) == ["The present image (18) is the cause"])
  }

  @Test(arguments: [90, nil])
  func aFreshEditIsAsLikelyACause(tagged: Int?) {
    #expect(causes(tagged: tagged, editedAt: 95) == [])
  }

  @Test(arguments: [
    ("https://github.com/shop/postgres", true), ("https://github.com/shop/base", false),
  ])
  func theReleasesOfTheImagesOwnRepositoryAreLinked(source: String, isLinked: Bool) {
    var stack = SourceStack("db: {image: own/postgres-plus}")
    stack.add("db", exit: 1) { container in
      container.image = "own/postgres-plus"
      container.labels["org.opencontainers.image.source"] = source
    }
    var candidate = Candidate(.upgraded, "")
    let update = Update(service: "db", image: Update.Image(from: "16", to: "17"))
    UpgradedImages(stack: stack.observed).describe(update, in: &candidate, as: nil)
    #expect(candidate.cause.facts == (isLinked ? ["Release notes: \(source)/releases"] : []))
  }

  @Test func aFullDiskDoesNotFollowFromAVersion() {
    #expect(causes(tagged: 90, editedAt: -10 * Self.day, .diskFull) == [])
  }
}
