import Basics
import Builds
import ComposeFile
import Docker
import Findings
import Live
import StackModel

/// The builds of one service in the builder's history, and the versions in which two of them differ.
struct ServiceBuilds {
  /// One build with its output.
  struct Past {
    let record: BuildHistory.Record
    var report: BuildReport

    var started: Timestamp { record.entry.started }
  }

  /// The present build beside the one before the update.
  struct Comparison {
    /// What the present build has reported.
    var contents: ImageContents
    var updates: [PackageUpdate] = []
    /// The start of the build that installed those versions, and of the one before it.
    var installed: Timestamp
    var former: Timestamp?
    /// Whether the present build has run any command, instead of taking it from the cache.
    var hasRun: Bool
    /// Whether older builds would add nothing.
    fileprivate var isFinal: Bool = false
  }

  let service: String
  /// The absolute path of its build context, without links.
  let context: String?
  /// Nil where any name of the project will do.
  private let projectName: String?
  private let history: BuildHistory
  /// Its Dockerfile and target; nil if another service has the same ones in the same context.
  private let ownRecipe: (dockerfile: String, target: String?)?

  /// Each build takes three runs of buildx, so they are read in these portions.
  private static let portions: [Int] = [2, 3, 3]

  init(
    of service: ComposeService, in project: ComposeProject, _ folder: ProjectFolder,
    named projectName: String?, _ history: BuildHistory
  ) {
    self.service = service.name
    self.projectName = projectName
    self.history = history
    let options = project.buildOptions(of: service)
    let alike = project.services.compactMap(project.buildOptions).count { other in
      other.context == options?.context && other.dockerfile == options?.dockerfile
        && other.target == options?.target
    }
    ownRecipe = options.flatMap { options in
      alike == 1
        ? (FolderProject.resolved("\(folder.path)/\(options.dockerfile)"), options.target) : nil
    }
    guard let build = service.build, case let written = build.context ?? ".",
      !written.contains(":")
    else {
      context = nil
      return
    }
    let base = build.folder ?? project.mainFiles.first?.folderPrefix ?? ""
    context = FolderProject.resolved(
      written.first == "/" ? written : "\(folder.path)/\(base)/\(written)")
  }

  /// A project in another folder may have the same name, so the context has to be this one too.
  func owns(_ record: BuildHistory.Record) -> Bool {
    guard let path = record.context, FolderProject.resolved(path) == context else { return false }
    guard record.service == nil else {
      return record.service == service && record.project == projectName ?? record.project
    }
    // Compose 2.37 and 2.38 give their builds no labels.
    let name = record.dockerfile ?? "Dockerfile"
    let dockerfile = FolderProject.resolved(name.first == "/" ? name : "\(path)/\(name)")
    return dockerfile == ownRecipe?.dockerfile && record.target == ownRecipe?.target
  }

  /// Compares a build with the one that made a good image, or else with the last that has other versions.
  ///
  /// Builds that began before `lastEdit` are searched only for the steps that the present one has reused.
  func comparison(
    among entries: [BuildHistory.Entry], good: Set<String> = [], lastEdit: Timestamp?,
    isPresent: (Past) -> Bool
  ) -> Comparison? {
    let named = entries.filter { entry in entry.name.containsBytes(of: context?.lastPathPart ?? "")
    }
    var unread = (named.isEmpty ? entries : named)[...]
    var pasts: [Past] = []
    var result: Comparison?
    for size in Self.portions where !unread.isEmpty && result?.isFinal != true {
      pasts += read(Array(unread.prefix(size)))
      unread = unread.dropFirst(size)
      guard let index = pasts.firstIndex(where: isPresent) else { continue }
      result = Self.compare(pasts[index...], good: good, lastEdit: lastEdit)
    }
    return result
  }

  private func read(_ entries: [BuildHistory.Entry]) -> [Past] {
    var pasts = history.recordsWithLogs(of: entries).filter { record, _ in owns(record) }
      .map { record, log in
        Past(record: record, report: BuildReport(log, hasFailed: record.status == .failed))
      }
    let built = pasts.indices.filter { index in pasts[index].report.configuration != nil }
    let parts = built.map { index in
      (entry: pasts[index].record.entry, digest: pasts[index].report.configuration ?? "")
    }
    for (index, bytes) in zip(built, history.attachments(parts)) {
      pasts[index].report.take(configuration: bytes ?? [])
    }
    return pasts
  }

  /// `pasts` begin with the present build, and go back in time.
  private static func compare(_ pasts: ArraySlice<Past>, good: Set<String>, lastEdit: Timestamp?)
    -> Comparison?
  {
    guard let present = pasts.first else { return nil }
    let (contents, isWhole) = Self.contents(of: pasts)
    var result = Comparison(
      contents: contents, installed: present.started,
      hasRun: present.report.steps.contains { step in !step.isCached })
    let earlier = pasts.indices.dropFirst().filter { index in
      pasts[index].record.status == .completed
    }
    let ofGood = earlier.first { index in !pasts[index].report.digests.isDisjoint(with: good) }
    for index in earlier {
      let former = Self.contents(of: pasts[index...])
      result.updates = contents.updates(since: former.contents)
      result.former = pasts[index].started
      let isEdited = lastEdit.map { time in time > pasts[index].started } ?? false
      if index == ofGood || ofGood == nil && (isEdited || !result.updates.isEmpty) {
        result.isFinal = isWhole && former.isWhole || isEdited && !result.hasRun
        return result
      }
      if result.updates.isEmpty { result.installed = pasts[index].started }
    }
    // An installer that is quiet in two builds has been so in the earlier ones.
    result.isFinal = isWhole && !contents.hasPackages && earlier.count > 1
    return result
  }

  /// What the first build has installed; a step from the cache has what it reported when it ran.
  private static func contents(of pasts: ArraySlice<Past>) -> (
    contents: ImageContents, isWhole: Bool
  ) {
    guard let report = pasts.first?.report else { return (ImageContents(), false) }
    var contents = report.runtimes
    var isWhole = true
    for step in report.steps {
      let made = report.time(of: step)
      let origin = pasts.dropFirst().filter { past in past.started <= made ?? past.started }
        .firstResult { past in
          past.report.steps.first { other in other.command == step.command && !other.isCached }
        }
      if let ran = step.isCached ? origin : step {
        contents.add(ran.contents)
      } else {
        isWhole = false
      }
    }
    return (contents, isWhole)
  }
}
