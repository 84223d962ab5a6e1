package import Findings
package import StackModel

/// What the project's files say about an error: the line at fault, why, and the correction.
package struct FileMismatch {
  /// The raw value is the id of the cause.
  package enum Kind: String {
    case program = "docker/command-missing"
    case command = "app/command-wrong"
    case background = "docker/server-in-background"
    case usage = "docker/server-prints-usage"
    case earlyExit = "docker/server-exits"
    case script = "docker/entrypoint-broken"
    case file = "app/file-missing"
    case module = "app/module-missing"
    case hiddenByMount = "docker/mount-hides-files"
    case permission = "docker/user-cannot-write"
    case user = "docker/user-unknown"
    case loopback = "app/listens-on-loopback"
    case hostPort = "docker/host-port-taken"
    case setting = "failure/setting-invalid"

    /// Whether the container has ended by itself, although its status may look like a stop.
    package var isOwnExit: Bool { [.background, .usage, .earlyExit].contains(self) }

    package var failureClass: FailureClass {
      switch self {
      case .program, .command, .script, .background, .usage, .earlyExit: .startCommandBroken
      case .file: .fileMissing
      case .module, .hiddenByMount: .moduleMissing
      case .permission: .pathNotPermitted
      case .loopback: .listensElsewhere
      case .hostPort: .portTaken
      case .user, .setting: .settingInvalid
      }
    }
  }

  package let kind: Kind
  /// What is wrong in this project, as a sentence without its full stop.
  package var statement: String
  package var place: Place?
  package var correction: FileCorrection?
  /// False where the base image or a `RUN` could make it wrong.
  package private(set) var isCertain: Bool = true
  /// Whether its step only restates the error, so that a rule's fix for that error says more.
  package var hasGeneralStep: Bool = false

  init(_ kind: Kind, _ statement: String, at place: Place?) {
    self.kind = kind
    self.statement = statement
    self.place = place
  }

  /// The statement with a capital letter, unless it begins with a name.
  package var sentence: String {
    let isOrdinaryWord = ["the ", "a ", "an ", "no", "only ", "neither ", "line "]
      .contains(where: statement.hasPrefix)
    return isOrdinaryWord ? statement.prefix(1).uppercased() + statement.dropFirst() : statement
  }

  var asLikely: FileMismatch {
    var mismatch = self
    mismatch.isCertain = false
    return mismatch
  }

  /// The mismatch with its next step, and with the edited file where there is one.
  func corrected(
    _ action: String, by edited: SourceText? = nil, caution: String? = nil, note: String? = nil,
    needsBuild: Bool = true
  )
    -> FileMismatch
  {
    var correction = FileCorrection(action)
    if let edited { correction.files = [edited.path: edited.bytes] }
    correction.caution = caution
    correction.note = note
    correction.needsBuild = needsBuild
    var mismatch = self
    mismatch.correction = correction
    return mismatch
  }
}
