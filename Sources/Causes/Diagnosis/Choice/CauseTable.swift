package import Findings
import StackModel

/// The kinds of candidates in the order of the table; the raw value names the row in `--explain`.
package enum CauseGround: String, CaseIterable, Sendable {
  /// A repair of a cluster has begun and not ended.
  case openRepair = "open-repair"
  /// Compose refuses the files.
  case refusedFiles = "refused-files"
  /// The project, or the service that the user names, has no container.
  case noContainer = "no-container"
  /// The container lacks an edit of its settings.
  case pendingEdit = "pending-edit"
  /// The image is older than its source files.
  case oldImage = "old-image"
  /// A client needs a service that has no container.
  case absentPeer = "absent-peer"
  /// A known container or program holds a host port.
  case portHolder = "port-holder"
  /// Compose's output shows the step at which a build failed.
  case failedBuild = "failed-build"
  /// Compose's output names a missing image, network or volume.
  case composeOutput = "compose-output"
  /// The Dockerfile, its context or a start command shows why the error happens.
  case projectFiles = "project-files"
  /// A file or an image differs from the last state that worked.
  case change
  /// A reading, or a comparison of runs, shows what stands still or who uses something up.
  case reading
  /// Two settings that must agree do not.
  case mismatch
  /// The failure began with another version of the image.
  case upgrade
  /// The failure began with the versions that a rebuild installed.
  case rebuild
  /// The manifest, the build or a mount shows why an import fails.
  case dependency
  /// The project has the template or the command for what a first start lacks.
  case setup
  /// A command of Docker or Compose has ended with an error.
  case failedCommand = "failed-command"
  /// A rule or a cause file has enough evidence.
  case causeFile = "cause-file"
  /// An init script of a database failed.
  case initScript = "init-script"
  /// A job that others wait for failed.
  case failedJob = "failed-job"
  /// An error states the version that it needs, or lies in the code of a published image.
  case imageVersion = "image-version"
  /// A server ends with status 0 right after its start, and nothing shows why.
  case earlyExit = "early-exit"
  /// A stack trace ends in the user's code.
  case ownCode = "own-code"
  /// Only the class of the failure is known.
  case lastResort = "last-resort"
  /// A cause file has too little evidence.
  case possible
}

extension CauseGround {
  /// Whether its row takes the files for what compose would run, which refused files are not.
  var needsAcceptedFiles: Bool {
    [.noContainer, .pendingEdit, .oldImage, .absentPeer, .change].contains(self)
  }
}

/// How a candidate of one ground relates to the candidates below it in the same incident.
struct CauseRow {
  typealias Relation = (_ own: Candidate, _ lower: Candidate) -> Bool

  /// Whether it gives way to an accepted candidate.
  var yields: Relation = { _, _ in false }
  /// Whether it makes the other needless; if not, that stays as a further cause.
  var replaces: Relation = { _, _ in true }
  /// Takes over what the best candidate that it replaces knows.
  var inherit: (inout Candidate, _ replaced: Candidate) -> Void = { _, _ in }
  /// Whether its risk is listed although it gives way.
  var staysRisk: Bool = true
}

/// The one place that decides which candidates are the causes.
enum CauseTable {
  static func row(_ ground: CauseGround) -> CauseRow {
    switch ground {
    case .openRepair, .refusedFiles: CauseRow()
    // Every obstacle has to go before a start succeeds.
    case .noContainer: CauseRow(replaces: { $1.ground != .noContainer })
    // If the files are still wrong, a new container repairs nothing.
    case .pendingEdit: CauseRow(yields: { $1.restsOnFiles }, staysRisk: false)
    // No build renews the packages in a mount.
    case .oldImage:
      CauseRow(yields: { own, lower in
        lower.ground == .projectFiles && lower.repair != nil
          || own.link != .named && lower.cause.failureClass?.mayLieInSource == false
          || lower.ground == .dependency && lower.isOfHidingMount
      })
    // A cause about that peer knows more, and an error of another class outweighs a mere setting.
    case .absentPeer:
      CauseRow(yields: { own, lower in
        lower.cause.service == own.peer
          || own.link == .brokenConnection && !lower.isMereCrash
            && lower.cause.failureClass?.followsFromAbsentPeer != true
      })
    case .portHolder:
      CauseRow(
        replaces: { $0.cause.id == $1.cause.id || $1.ground == .possible },
        inherit: { own, replaced in
          guard own.repair == nil else { return }
          own.takeEvidence(of: replaced)
          own.repair = replaced.repair
        })
    // The advice for a running container does not fit a build, unless the host is at fault.
    case .failedBuild:
      CauseRow(replaces: { own, lower in own.rule != nil && !own.hasGeneralAdvice || !lower.isOfHost
      })
    // A place without a correction says less than any other finding in the files.
    case .projectFiles:
      CauseRow(
        yields: { own, lower in
          own.repair == nil && [.change, .mismatch, .dependency].contains(lower.ground)
        },
        inherit: { own, replaced in own.keepIdentity(of: replaced) })
    case .composeOutput: CauseRow(yields: { !$1.saysLessThanCompose })
    // What the user has added stays if the error has a repair of its own. Otherwise a cause that
    // is certain keeps its name, and its correction is tried before a former value.
    case .change:
      CauseRow(
        yields: { own, lower in
          lower.cause.group == .weaviate
            || own.link == .followsChange && lower.explainsFailure(without: own)
            || lower.hasRepair(keeping: own)
            || own.remedy != nil
              && (lower.ground != .lastResort || lower.explainsFailure(without: own))
        },
        inherit: { own, replaced in
          guard case .reversed(let reversals, _) = own.repair else { return }
          let isCertain =
            replaced.cause.confidence == .confirmed
            || replaced.ground == .mismatch && replaced.link == .sameClass
          if isCertain || replaced.ground != .mismatch {
            own.repair = .reversed(reversals, forward: replaced.repair)
          }
          guard isCertain, [.mismatch, .causeFile].contains(replaced.ground) else { return }
          (own.cause, own.text, own.finding) = (replaced.cause, replaced.text, replaced.finding)
        })
    // A known error of another kind outweighs a reading that is no failure by itself.
    case .reading:
      CauseRow(
        yields: { own, lower in
          own.link != .proof && [.mismatch, .causeFile].contains(lower.ground)
            && lower.cause.failureClass != own.cause.failureClass && !lower.mayFollowFromLoad
        },
        inherit: { own, replaced in
          own.cause.supporting += replaced.complaints.filter { $0.kind == .log }.prefix(1).map(\.id)
        })
    // A known error of another kind outweighs a mismatch on which the lines are silent.
    case .mismatch:
      CauseRow(
        yields: { own, lower in
          own.link == .brokenConnection && lower.isOfFile && !own.explains.contains(lower.cause.id)
        }, replaces: { $1.ground != .causeFile || $0.explains.contains($1.cause.id) })
    // A cause file knows more, unless it only says that the settings are refused. It keeps its name
    // and its repair under the title of the update.
    case .upgrade:
      CauseRow(
        yields: { own, lower in
          lower.cause.group == .weaviate
            || lower.restsOnFiles && lower.cause.failureClass != .dataVersion
            || lower.knowsMoreThanUpdate && !own.namesBothVersions
        },
        inherit: { own, replaced in
          guard !replaced.knowsMoreThanUpdate else { return own.lendTitle(to: replaced) }
          let findings = replaced.text?.findings(replaced.cause.supporting) ?? []
          own.cause.facts += findings.flatMap { $0.values["fix"] ?? [] }.filter {
            !$0.contains("{")
          }
        })
    // A package that the error does not point to explains only what nothing else does.
    case .rebuild:
      CauseRow(yields: { own, lower in
        lower.restsOnFiles || lower.explainsFailure(without: own)
          || own.link != .named && lower.ground != .lastResort && !lower.isMereCrash
      })
    // The cause files know an own module's path in the container, and the edit that uncovers packages.
    case .dependency:
      CauseRow(yields: { own, lower in
        lower.cause.supporting.contains("container/module-in-project")
          || own.isOfHidingMount && lower.isOfHidingMount
            && lower.cause.supporting.contains("node/module-missing")
          || lower.cause.failureClass?.mayLieInSource == false
      })
    // A script or a job that has failed is why the step was not taken.
    case .setup:
      CauseRow(
        yields: { _, lower in
          [.initScript, .failedJob].contains(lower.ground) || lower.cause.group == .weaviate
        },
        inherit: { own, replaced in own.keepIdentity(of: replaced) })
    // The advice for a program in a container does not fit, but the edit of a cause file does.
    case .failedCommand:
      CauseRow(
        yields: { own, lower in
          lower.ground == .causeFile && lower.isBackedByStack
            || own.rule == nil && lower.complaints.contains(where: \.isStartError)
        },
        inherit: { own, replaced in own.takeRepair(of: replaced) })
    // The rule of a product knows its way from one version to another.
    case .imageVersion:
      CauseRow(
        yields: { _, lower in lower.hasProductFix },
        inherit: { own, replaced in if own.cause.id == replaced.cause.id { own.finding = nil } })
    case .causeFile:
      CauseRow(
        yields: { $1.leads(to: $0) },
        replaces: { !$1.isOfFile || $1.cause.isLastResort || $0.accounts(for: $1) })
    case .initScript:
      CauseRow(yields: { !$1.saysOnlyThatJobFailed }, inherit: { $0.takeEvidence(of: $1) })
    // Without a place in its code, that the job failed says less than any cause.
    case .failedJob: CauseRow(yields: { $0.link != .named || !$1.saysOnlyThatJobFailed })
    case .earlyExit: CauseRow()
    case .ownCode:
      CauseRow(
        yields: { !$1.isMereCrash },
        inherit: { own, replaced in
          own.takeEvidence(of: replaced)
          if replaced.cause.isAccepted { own.cause.confidence = replaced.cause.confidence }
        })
    case .lastResort:
      CauseRow(
        yields: { $1.leads(to: $0) || $0.isMereCrash && !$1.isMereCrash },
        replaces: { $0.accounts(for: $1) || $1.isMereCrash })
    case .possible: CauseRow(replaces: { _, _ in false })
    }
  }
}

/// The conditions of the table.
extension Candidate {
  var isOfFile: Bool { [.causeFile, .lastResort, .possible].contains(ground) }

  /// Whether it rests on a wrong value in the files as they are now.
  fileprivate var restsOnFiles: Bool {
    ground == .mismatch || ground == .projectFiles || complaints.contains { $0.kind == .compose }
  }

  /// Whether a stack that nobody has touched can fail in this way, or the fault is surely elsewhere.
  fileprivate func explainsFailure(without change: Candidate) -> Bool {
    let ofOperation: [FailureClass?] = [
      .diskFull, .outOfMemory, .dataDamaged, .kernelSetting, .tls, .clock, .dataLocked,
      .databaseNotPrepared, .limitReached,
    ]
    return ground == .reading || ofOperation.contains(cause.failureClass)
      || cause.supporting.contains("container/network-disconnected")
      || ground == .causeFile && cause.confidence == .confirmed && !restsOnFiles
        && cause.service != change.peer
  }

  /// Whether it says how to make a change work, so that the change need not be taken back.
  ///
  /// A deleted or overwritten value is another matter: only the change knows what it was.
  fileprivate func hasRepair(keeping change: Candidate) -> Bool {
    guard case .reversed(let reversals, _) = change.repair, repair != nil,
      reversals.first?.effect.kind == .reverts
    else { return false }
    let suspected = change.link == .named ? reversals.prefix(1) : reversals[...]
    guard suspected.allSatisfy(\.removesAddition) else { return false }
    // The repair for a line that the program rejects is its removal.
    let isRejected =
      cause.failureClass == .settingInvalid && complaints.contains { $0.kind == .log }
    return switch ground {
    case .mismatch: link != .brokenConnection
    case .dependency, .initScript, .setup: true
    case .causeFile: !isRejected
    case .lastResort: !isRejected && hasProductFix
    default: false
    }
  }

  /// Whether the rule of a product says what to do, and does not only repeat the usual guess.
  fileprivate var hasProductFix: Bool {
    complaints.contains { $0.values["fix"] != nil && $0.values["usual-fix"] == nil }
  }

  /// Whether it says no more than that the program raised an error.
  fileprivate var isMereCrash: Bool {
    ground == .ownCode
      || [.lastResort, .imageVersion].contains(ground) && cause.failureClass == .programBug
  }

  /// Whether clients fail in this way when their server is stuck, or out of something.
  fileprivate var mayFollowFromLoad: Bool {
    !restsOnFiles && [.peerUnreachable, .connectionRefused].contains(cause.failureClass)
  }

  fileprivate var isOfHost: Bool {
    !saysLessThanCompose
      && [.diskFull, .outOfMemory, .nameNotResolved, .tls, .clock, .wrongPlatform].contains(
        cause.failureClass)
  }

  /// Takes the id and the evidence of a known cause of the same class, which it only words better.
  fileprivate mutating func keepIdentity(of other: Candidate) {
    let hasCauseFile = [.causeFile, .failedCommand].contains(other.ground) && other.text != nil
    guard hasCauseFile, other.cause.failureClass == cause.failureClass,
      !isOfHidingMount, !other.isOfHidingMount
    else { return }
    cause.id = other.cause.id
    cause.supporting = other.cause.supporting
    cause.objects = other.cause.objects
    finding = nil
  }

  fileprivate var knowsMoreThanUpdate: Bool {
    ground == .causeFile && cause.failureClass != .settingInvalid
  }

  /// Becomes another candidate, whose title is then the first of the facts.
  fileprivate mutating func lendTitle(to other: Candidate) {
    let own = cause
    self = other
    cause.facts = [other.cause.title + "."] + own.facts + other.cause.facts
    cause.title = own.title
    cause.confidence = max(own.confidence, other.cause.confidence)
  }

  /// Takes the id and the repair of the cause file for the same error of Docker.
  fileprivate mutating func takeRepair(of other: Candidate) {
    guard other.ground == .causeFile, rule != nil,
      other.cause.failureClass == cause.failureClass
        || other.complaints.contains(where: \.isStartError)
    else { return }
    cause.id = other.cause.id
    cause.failureClass = other.cause.failureClass
    cause.supporting = [finding?.id].compactMap(\.self) + other.cause.supporting
    (repair, text) = (other.repair, other.text)
  }

  fileprivate var isOfHidingMount: Bool { cause.id == "docker/mount-hides-files" }

  fileprivate var saysOnlyThatJobFailed: Bool {
    isMereCrash || ground == .lastResort && cause.failureClass == .databaseNotPrepared
  }

  fileprivate var saysLessThanCompose: Bool {
    !cause.isAccepted || cause.group == .failureClass || cause.failureClass == .startCommandBroken
      || ground == .failedCommand && repair == nil
  }

  fileprivate func leads(to other: Candidate) -> Bool {
    explains.contains(other.cause.id) && !other.explains.contains(cause.id)
  }

  /// Whether the other follows from it, or has nothing but the same log lines.
  fileprivate func accounts(for other: Candidate) -> Bool {
    let lines = other.complaints
    return leads(to: other)
      || other.cause.isAccepted && !lines.isEmpty
        && lines.allSatisfy { $0.kind == .log && cause.supporting.contains($0.id) }
  }

  /// Becomes the better wording of another candidate, under that one's id.
  fileprivate mutating func takeEvidence(of other: Candidate) {
    let own = cause
    (cause, text, finding) = (other.cause, other.text, nil)
    (cause.title, cause.facts, cause.explanation) = (own.title, own.facts, own.explanation)
    (cause.confidence, cause.service) = (own.confidence, own.service)
    cause.failureClass = own.failureClass
    if ground == .initScript { cause.isLastResort = false }
    remedy?.cause = other.cause.id
  }
}

extension FailureClass {
  /// Whether newer source files may end a failure of this class.
  package var mayLieInSource: Bool {
    [.programBug, .moduleMissing, .startCommandBroken, .fileMissing].contains(self)
  }

  /// Whether a failure of this class seldom begins without an edit, unlike a full disk or a timeout.
  package var commonlyFollowsAnEdit: Bool {
    let ofSettings: [FailureClass] = [
      .wrongCredentials, .settingMissing, .settingInvalid, .nameNotResolved, .refusedByPolicy,
      .listensElsewhere, .protocolMismatch, .pathNotPermitted, .portTaken, .databaseNotPrepared,
      .moduleMissing, .startCommandBroken, .fileMissing,
    ]
    return ofSettings.contains(self)
  }

  /// Whether a client fails in this way when its server has no container.
  package var followsFromAbsentPeer: Bool { self == .nameNotResolved || self == .peerUnreachable }
}
