import Basics
package import ComposeFile
package import Diagnosis
package import Docker
package import Findings
package import StackModel

/// The remedies for what a project's files, its containers and their changes show directly.
package struct ProjectAdvice {
  let stack: Deployment
  /// `docker compose` with the project's options; empty if they are not known.
  private let composeWords: [String]
  /// Whether the project has no container yet, so that a start can replace none.
  private let isFresh: Bool

  package init(_ stack: Deployment, compose: [String], isFresh: Bool) {
    self.stack = stack
    self.composeWords = compose
    self.isFresh = isFresh
  }

  /// `docker compose` with the project's options and some more; nil if a word is unsafe.
  package func compose(_ words: [String]) -> String? {
    composeWords.isEmpty ? nil : ShellWord.line(composeWords + words)
  }

  /// The correction that the parser or a check of the compose files has worded.
  package func correct(_ correction: String) -> Remedy { Remedy(correction) }

  /// `location` is nil where the error may also come from a setting or another service.
  package func correctOwnCode(
    of service: String, at location: String?, isEdited: Bool, isBuilt: Bool
  ) -> Remedy {
    let verb = isBuilt ? "Build and recreate" : "Restart"
    let start = Remedy.Step(
      "\(verb) \(service)" + (isEdited ? ", so that it runs the saved file" : ""),
      operations: [stack.operation(isBuilt ? .recreate(.built) : .restart, on: service)])
    if isEdited { return Remedy([start]) }
    var correction = Remedy.Step(
      location.map { "Correct \($0)" }
        ?? "Check the values that reach this line, and the code itself")
    correction.onlyNamesPlace = true
    return Remedy([correction, start])
  }

  package func correctOrReport(_ location: String) -> Remedy {
    var correction = Remedy.Step(
      "Correct \(location) if the code is yours, or else report the error to its authors")
    correction.onlyNamesPlace = true
    return Remedy([correction])
  }

  // MARK: Starts

  package var startProject: Remedy { Remedy([startMissing("Start the project")]) }

  /// Starts a service by the given arguments of compose.
  package func start(_ service: String, profile: String? = nil, by words: [String]) -> Remedy {
    let task = "Start \(service)" + (profile.map { " with the profile \($0)" } ?? "")
    return Remedy(task, command: compose((profile.map { ["--profile", $0] } ?? []) + words))
  }

  private func startMissing(_ task: String = "Start the missing services") -> Remedy.Step {
    Remedy.Step(task, command: compose(["up", "-d"] + (isFresh ? [] : ["--no-recreate"])))
  }

  package func provideBuildFile(_ file: String) -> Remedy {
    Remedy([Remedy.Step("Create \(file), or correct the path under build"), startMissing()])
  }

  package func provideImage(_ image: String, similar: String?) -> Remedy {
    let task =
      similar.map { "Write \($0) there, if that image is meant" }
      ?? "Build or pull \(image), or correct its name"
    return Remedy([Remedy.Step(task), startMissing()])
  }

  package var correctPulledImage: Remedy {
    Remedy(
      "Correct its name and tag under image. If it is private, run docker login; if it is your "
        + "own, build it first")
  }

  package func createExternal(_ name: String, isNetwork: Bool, thenStarts: Bool) -> Remedy {
    let kind = isNetwork ? "network" : "volume"
    let create = Remedy.Step(
      "Create the \(kind), or start the project that creates it",
      command: ShellWord.quoted(name).map { "docker \(kind) create \($0)" })
    let danger = "A new volume is empty. If \(name) should hold data, look for its real name first."
    return Remedy([create] + (thenStarts ? [startMissing()] : []), danger: isNetwork ? nil : danger)
  }

  package var renameContainer: Remedy {
    Remedy([Remedy.Step("Remove container_name, or choose another name"), startMissing()])
  }

  /// A new container for files that are right already, with what else it would get or lose.
  ///
  /// Only that for a variable is automatic: the user alone knows whether other edits are finished.
  package func renew(
    _ container: ContainerInspection, in project: ComposeProject,
    image: ContainerOperation.Image = .named, intended: PendingChanges.Change? = nil
  ) -> Remedy {
    let name = container.service
    let operations =
      [stack.operation(.recreate(image), on: name)]
      + project.sharers(of: name).map { stack.operation(.recreate(.named), on: $0) }
    let task =
      image == .built
      ? "Build and recreate \(name)" : "Recreate \(name); a restart does not apply the file"
    var remedy = Remedy([Remedy.Step(task, operations: operations)])
    let evidence = RemedyEvidence(stack: stack, findings: FindingSet(), containers: [container])
    let risk = RecreationRisk(project: project, evidence: evidence)
    var others = PendingChanges(of: container, in: project)
    others.changes.removeAll { $0 == intended && !$0.replacesVolume }
    remedy.obstacles =
      risk.obstacles(to: operations, edited: project).filter { $0.kind != .otherChanges }
      + others.obstacles.filter { $0.kind == .otherChanges }
    remedy.deployedSetting = intended?.path
    remedy.isApplicable =
      intended?.path.hasPrefix("environment.") == true && remedy.steps[0].kind == .automatic
    return remedy
  }

  // MARK: Ports

  package func freePort(of service: String, heldBy holder: String, start words: [String]) -> Remedy
  {
    let free = Remedy.Step("Choose another host port there, or stop \(holder)")
    return Remedy([free] + start(service, by: words).steps)
  }

  package func removeOrphans(
    _ names: [String], of former: String, thenStart service: String, isRecreated: Bool
  ) -> Remedy {
    let options = isRecreated ? ["--force-recreate", "--no-deps"] : ["--no-recreate"]
    var remedy = Remedy(
      "Remove the orphan and start \(service)",
      command: compose(["up", "-d", "--remove-orphans"] + options + [service]))
    let warning =
      "This deletes \(names.listed(max: 4)), and any stopped orphan, with the files that they hold "
      + "outside of volumes."
    remedy.obstacles = [Remedy.Obstacle(.unsavedData, service: former, warning)]
    return remedy
  }

  package func probe(port: Int, of service: String) -> Remedy {
    Remedy("Let the health check of \(service) use port \(port)")
  }

  // MARK: Jobs and the order of starts

  package func rerunInitScript(_ code: CodeLocation, isServerDown: Bool) -> Remedy {
    var steps = [Remedy.Step("Correct \(code.location)")]
    if isServerDown { steps += start(code.service, by: ["start", code.service]).steps }
    // A container keeps a mounted file that an editor has replaced, so the host's is read.
    let scope = StepScope(stack: stack, services: [code.service], found: ["script": [code.path]])
    let run = "{sql} -1 -v ON_ERROR_STOP=1 -f "
    let command =
      code.file.flatMap(ShellWord.quoted).map { file in
        scope.command(run + "-").map { "\($0) < \(file)" }
      } ?? scope.command(run + "{found.script}")
    steps.append(Remedy.Step("Run it yourself, and any later script", command: command))
    let danger =
      "The statements before line \(code.line) have run. Leave them out, or rows may be added twice."
    return Remedy(steps, danger: code.line > 1 ? danger : nil)
  }

  package func rerun(job: String, failedAt code: CodeLocation?, isBuilt: Bool, awaitedBy: [String])
    -> Remedy
  {
    let build = isBuilt ? [stack.operation(.recreate(.built), on: job)] : []
    let again = Remedy.Step(
      "Run \(job) again and start what waits for it",
      operations: build + awaitedBy.map { stack.operation(.create, on: $0) })
    let correction = code.map { "Correct \($0.location)" } ?? "Correct what \(job) reports"
    return Remedy([Remedy.Step(correction), again])
  }

  package func restart(_ service: String, after peer: String, waitsAlready: Bool) -> Remedy {
    let prevention =
      waitsAlready
      ? "Let \(service) retry: after a reboot, the engine starts containers without depends_on"
      : "Let \(service) wait for \(peer): depends_on with condition: service_healthy"
    return Remedy([stack.restarting(service), Remedy.Step(prevention)])
  }

  // MARK: Changes

  package func check(changeOf place: String) -> Remedy { Remedy("Check the change of \(place)") }

  /// For a change that turns on a login, TLS or an access rule.
  package func adaptClients(of service: String, to place: String) -> Remedy {
    Remedy(
      "Check that \(service) and the services that it talks to have the credentials or certificates that \(place) now requires"
    )
  }

  package func restart(_ service: String, toRead file: String, mayHaveWritten: Bool) -> Remedy {
    Remedy(
      [stack.restarting(service, "Restart \(service); a reload reads the old file")],
      danger: mayHaveWritten
        ? "A restart loses what \(service) has written to the old \(file)." : nil)
  }

  /// The advice after an update of an image; `pin` is what `image:` needs to run the former one.
  ///
  /// That is offered only to a service without data.
  package func adapt(
    _ setting: String?, from former: String?, pin: String?, mayHaveData: Bool
  ) -> Remedy {
    let task = "Adapt \(setting ?? "the settings") to the new version (see its release notes)"
    guard mayHaveData else {
      let back = pin.map { image in ", or pin the former one with image: \(image)" }
      return Remedy(task + (back ?? ""))
    }
    let danger = """
      The new version may have migrated the data, and an older one may then damage it. A safe way \
      back needs a backup from before the update, and the image of \(former ?? "the version that wrote it").
      """
    return Remedy([Remedy.Step(task)], danger: danger)
  }

  // MARK: Versions

  private static let olderImageDanger: String =
    "The new version may have migrated the data, and the former one may then damage it. "
    + "Back up the data before you pin."

  /// These steps have no command, so that no script runs another version on data.
  package func change(_ what: String, to version: String, isNewer: Bool, isOfData: Bool) -> Remedy {
    let later = isOfData ? ", then upgrade one release at a time" : ""
    let task =
      isNewer
      ? "Raise \(what) to version \(version)" : "Set \(what) back to version \(version)\(later)"
    let upgrade =
      "A newer version may migrate the data irreversibly. Back it up, and skip no release that its notes require."
    return Remedy([Remedy.Step(task)], danger: isNewer ? upgrade : Self.olderImageDanger)
  }

  package func replaceFaultyImage(isPinned: Bool) -> Remedy {
    let newer =
      isPinned ? "Try the newest release of this series in image:" : "Pull the image again"
    let task =
      "\(newer), since the bug may be fixed there. If the error began with an update, pin the previous release"
    return Remedy([Remedy.Step(task)], danger: Self.olderImageDanger)
  }
}
