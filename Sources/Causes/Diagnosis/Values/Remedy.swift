package import Basics
package import Findings
import StackModel

/// The steps that repair one cause, in an order that loses no data.
package struct Remedy: Equatable, Sendable {
  /// One step; `command` and `verify` are shell text for a person to read and run.
  package struct Step: Equatable, Sendable {
    /// What to do, without the pointer to a diff.
    package var task: String
    package var why: String?
    package var command: String?
    package var verify: String?
    /// The action in words, for a step whose diff could not be made or shown.
    package var withoutDiff: String?
    /// What `fix --apply` does for the step.
    package var kind: StepKind = .manual
    /// What the step does to containers, also if a person runs its command.
    package var operations: [ContainerOperation] = []
    /// The services that a person recreates in this step, where no command can be printed for that.
    package var recreatedByHand: [String] = []
    /// Whether its command continues where an earlier run of it has ended.
    package var isResumable = false
    /// Whether it only says where an edit is needed, and not which one.
    package var onlyNamesPlace = false
    /// Whether it only finds out which of several causes applies.
    package var isCheck = false
    /// The `logtriage cluster` commands that `command` prints; nil if it has others, or none.
    package var clusterCalls: [ClusterCall]?
    /// The diff that makes its change; nil if none does.
    package var diff: DiffPointer?

    package init(
      _ task: String, why: String? = nil, command: String? = nil, verify: String? = nil
    ) {
      self.task = task
      self.why = why
      self.command = command
      self.verify = verify
    }

    /// The task, and the pointer to its diff.
    package var action: String { diff.map { "\(task): \($0.rawValue)" } ?? task }

    /// The action for a page on which the remedy's own diff follows the step directly.
    package var actionBeforeDiff: String { diff == .below ? task : action }

    /// Whether the remedy's edits are written in this step.
    package var appliesEdits: Bool { kind == .edit || diff == .below }

    /// Whether it may stop a service: by an operation, by a free command, or by advice that names it.
    fileprivate func mayStop(_ name: String) -> Bool {
      guard !operations.isEmpty else {
        let words = task.split { character in !character.isAlphanumeric(or: "_-") }
        return kind != .edit && (command != nil || words.contains(name[...]))
      }
      return operations.contains { $0.service.service == name || $0.service.sharers.contains(name) }
    }
  }

  /// Where a report has the diff of a step; the raw value ends the step's action.
  package enum DiffPointer: String, Sendable {
    case below = "apply the diff below"
    case earlierStep = "the same diff includes this"
    case earlierRemedy = "it is in the diff of the fix above"
  }

  /// How a step is carried out.
  package enum StepKind: Equatable, Sendable {
    /// A person has to do it, so the remedy is not automatic.
    case manual
    /// Advice for later; the repair does not depend on it.
    case optional
    /// The remedy's edits are written.
    case edit
    /// Its operations are carried out.
    case automatic
  }

  /// Something that a repair would change or lose besides the fault; only the user can accept it.
  package struct Obstacle: Equatable, Sendable {
    package enum Kind: Sendable {
      /// A new container would also differ in other settings, or in its image.
      case otherChanges
      /// A new container would run an older version on the same data.
      case olderImage
      /// Data is only in the container or in its memory.
      case unsavedData
      /// A new container could not start, since a secret comes from a variable that is not set.
      case unsetVariable
      /// The steps cannot be carried out safely from here, or with this deployer.
      case site
    }

    package var kind: Kind
    package var service: String
    package var warning: String
    /// Whether the commands may destroy data of which no step keeps a copy.
    package var isDestructive: Bool

    package init(_ kind: Kind, service: String, _ warning: String, isDestructive: Bool = false) {
      self.isDestructive = isDestructive
      (self.kind, self.service, self.warning) = (kind, service, warning)
    }
  }

  /// Who has proposed a remedy's edits.
  package enum Author: Equatable, Sendable {
    case rule
    /// The user, with `--patch`.
    case patch
    /// The program of `--ask`.
    case model(program: String)
  }

  /// Where advice comes from, the most specific first.
  package enum Source: Equatable, Sendable {
    /// It was computed for this stack.
    case stack
    /// The rule for the message, by its id or file.
    case rule(String)
    /// The file of the cause.
    case cause
    /// A rule that may not apply, since its product or its cause is not confirmed.
    case hint(String, guessesProduct: Bool)
    case failureClass
  }

  package var source: Source = .stack
  package var author: Author = .rule
  /// The id of the cause that it removes; empty for an outside proposal without a known cause.
  package var cause: String
  /// The root of the incident that it ends; nil for a fault of which no service fails.
  package var incident: String?
  package var effect: RemedyEffect = RemedyEffect()
  package var title: String
  /// A warning about what the obvious repair would lose or break; nil if nothing.
  package var caution: String?
  /// The services whose data is on a tmpfs, and which somebody who follows the steps may stop.
  package var servicesInMemory: [String] = []
  package var obstacles: [Obstacle] = []
  package var steps: [Step]
  /// The settings to change; the compose module turns them into a diff.
  package var changes: [SettingChange]
  /// The names of the settings among them that repair nothing, and only keep the data safe.
  package var precautions: [String] = []
  /// A unified diff with paths relative to the input folder, once it was made.
  package var patch: UnifiedDiff?
  /// The file that the diff changes first.
  package var file: String?
  /// The lines that the diff changes.
  package var edits: [Edit] = []
  /// Whether `fix --apply` can carry out all steps, once no obstacle is left.
  package var isApplicable = false
  /// The setting whose edit by the user it brings into effect, so that this edit is no obstacle.
  package var deployedSetting: String?
  /// The edited files with their secrets, for `fix --apply`; a redacted report has none.
  package var files: [EditedFile] = []
  /// The places of the user's changes that it takes back.
  package var takenBack: [String] = []
  /// Itself, and what `fix --apply` tries if it does not help or is not allowed; a redacted report has none.
  package var trials: [Remedy] = []

  package init(
    cause: String, title: String, danger: String? = nil, steps: [Step] = [],
    changes: [SettingChange] = [], patch: UnifiedDiff? = nil, file: String? = nil
  ) {
    self.cause = cause
    self.title = title
    caution = danger
    self.steps = steps
    self.changes = changes
    self.patch = patch
    self.file = file
  }

  package var isHint: Bool { if case .hint = source { true } else { false } }

  /// Whether `fix --apply` carries it out.
  package var isAutomatic: Bool { isApplicable && obstacles.isEmpty }

  /// Whether its commands are unsafe to paste, so that a short report leaves them out.
  package var isDestructive: Bool { obstacles.contains(where: \.isDestructive) }

  /// What the steps or their obvious alternative could lose or expose; nil if nothing.
  package var danger: String? {
    let warnings = obstacles.map(\.warning) + effect.concerns.filter(\.isDanger).map(\.text)
    let texts = warnings.distinct() + [memoryWarning, caution].compactMap { $0 }
    return texts.isEmpty ? nil : texts.joined(separator: " ")
  }

  /// What else the user should know before the steps; nil if nothing.
  package var note: String? {
    let texts = effect.concerns.filter { concern in !concern.isDanger }.map(\.text)
    return texts.isEmpty ? nil : texts.distinct().joined(separator: " ")
  }

  private var memoryWarning: String? {
    guard !servicesInMemory.isEmpty else { return nil }
    return "The data of \(servicesInMemory.joined(separator: ", ")) is on a tmpfs: a stop, a "
      + "restart or a new container deletes it. Copy the data elsewhere before any of those."
  }

  /// Drops the warning about data on a tmpfs for the services that neither fail nor are stopped.
  package mutating func limitMemoryWarning(keeping faulty: [String]) {
    servicesInMemory.removeAll { [steps] name in
      !faulty.contains(name) && !steps.contains { $0.mayStop(name) }
    }
  }

  /// What the steps that the repair needs do to containers, in order.
  package var operations: [ContainerOperation] {
    steps.filter { $0.kind != .optional }.flatMap(\.operations)
  }

  /// Points the steps to the identical diff of an earlier remedy.
  package mutating func referToDiffAbove() {
    for index in steps.indices where steps[index].diff == .below {
      steps[index].diff = .earlierRemedy
    }
  }

  /// Cuts the diff's context around hidden lines; if a changed line is one, the diff is left out.
  ///
  /// - Returns: The note on a diff that was left out.
  package mutating func cutPatch(around isHidden: (String) -> Bool) -> [String] {
    guard let whole = patch else { return [] }
    patch = whole.hiding(isHidden)
    guard patch == nil else { return [] }
    replaceDiff()
    return [
      "The diff of \(file ?? "the compose file") is left out: it changes a line with a secret. "
        + "The script of logtriage fix makes the edit."
    ]
  }

  /// Replaces references to the diff with prose, for a diff that cannot be made or shown.
  package mutating func replaceDiff() {
    for index in steps.indices {
      guard let prose = steps[index].withoutDiff.take() else { continue }
      (steps[index].task, steps[index].diff) = (prose, nil)
    }
  }
}
