/// The kinds of candidates.
///
/// Of two with the same link, the earlier one wins. `--explain` prints the raw value.
package enum CauseGround: String, CaseIterable, Comparable, Sendable {
  /// A repair of a cluster has begun and not ended.
  case openRepair = "open-repair"
  /// Compose refuses the files.
  case refusedFiles = "refused-files"
  /// The project, or the service that the user names, has no container.
  case noContainer = "no-container"
  /// Compose's output shows the step at which a build failed.
  case failedBuild = "failed-build"
  /// The Dockerfile, its context or a start command shows why the error happens, and what to correct.
  case projectFiles = "project-files"
  /// The container lacks an edit of its settings.
  case pendingEdit = "pending-edit"
  /// The image is older than its source files.
  case oldImage = "old-image"
  /// A client needs a service that has no container.
  case absentPeer = "absent-peer"
  /// A known container or program holds a host port.
  case portHolder = "port-holder"
  /// Two settings that must agree do not.
  case mismatch
  /// A reading, or a comparison of runs, shows what stands still or who uses something up.
  case reading
  /// A file or an image differs from the last state that worked.
  case change
  /// The failure began with another version of the image.
  case upgrade
  /// The failure began with the versions that a rebuild installed.
  case rebuild
  /// The code uses an unknown name, and the project defines exactly one that is similar.
  case similarName = "similar-name"
  /// The manifest, the build or a mount shows why an import fails.
  case dependency
  /// A line of the project's files is at fault, and its correction is not known.
  case projectLine = "project-line"
  /// An init script of a database failed.
  case initScript = "init-script"
  /// A job that others wait for failed in its own code.
  case failedJob = "failed-job"
  /// The project has the template or the command for what a first start lacks.
  case setup
  /// An error names variables that are missing, empty or invalid, and their values are not known.
  case variable
  /// Compose's output names a missing image, network or volume.
  case composeOutput = "compose-output"
  /// A command of Docker or Compose has ended with an error.
  case failedCommand = "failed-command"
  /// A cause file has enough evidence.
  case causeFile = "cause-file"
  /// The rule for the error says what to do.
  case ruleWithFix = "rule-with-fix"
  /// An error states the version that it needs, or lies in the code of a published image.
  case imageVersion = "image-version"
  /// A server ends with status 0 right after its start, and nothing shows why.
  case earlyExit = "early-exit"
  /// A service that logs no error is unhealthy, and its health check has printed why.
  case healthCheck = "health-check"
  /// Only the class of the failure is known.
  case failureClass = "failure-class"
  /// A stack trace ends in the user's code.
  case ownCode = "own-code"
  /// The program has raised an error.
  case crash
  /// A job that others wait for has ended with an error.
  case jobExit = "job-exit"
  /// A cause file has too little evidence.
  case possible

  package static func < (left: CauseGround, right: CauseGround) -> Bool {
    allCases.firstIndex(of: left) ?? 0 < allCases.firstIndex(of: right) ?? 0
  }

  /// Whether it takes the files for what compose would run, which refused files are not.
  var needsAcceptedFiles: Bool {
    [.noContainer, .pendingEdit, .oldImage, .absentPeer, .change].contains(self)
  }
}
