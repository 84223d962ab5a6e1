import Basics
import Diagnosis
import Findings
import StackModel

/// Writes the right value of a mismatch at the place of the wrong one, in whichever file that is.
enum MismatchEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
    guard let mismatch = fault.mismatch, !mismatch.corrections.isEmpty else { return nil }
    let all = fault.evidence.model.mismatches.filter { other in
      other.isSame(as: mismatch)
        && (other.service == mismatch.service
          || fault.evidence.standing(of: other.service).mayChange)
    }
    var proposal = Proposal(
      kind: mismatch.possibilities.map(EditKind.changesTarget) ?? .keepsTarget,
      action: action(mismatch, services: all.map(\.service).distinct()), note: mismatch.note,
      danger: mismatch.caution)
    if mismatch.possibilities != nil, mismatch.kind != .loopbackOnly {
      proposal.action += ", if that is what you intend"
      proposal.alternative = creation(of: mismatch, in: fault.evidence.stack)
    }
    if let files = ValueEdit(all.flatMap(\.corrections), in: fault.text).files {
      proposal.files = files
    } else {
      proposal.changes = all.flatMap(\.changes).distinct { [$0.service, $0.path] }
    }
    return proposal
  }

  /// The step that creates the user or the database which the client asks for.
  private static func creation(of mismatch: SettingMismatch, in stack: Deployment) -> Remedy.Step? {
    guard [.user, .database].contains(mismatch.kind), let server = mismatch.server else {
      return nil
    }
    let name = mismatch.wrong.text
    let what = mismatch.kind == .user ? "user" : "database"
    var step = Remedy.Step("Create the \(what) \(name) in \(server), and skip the other steps")
    step.kind = .optional
    if mismatch.kind == .database, mismatch.product == "postgres", !name.contains("\"") {
      step.command = stack.sqlCommand(["-c", "create database \"\(name)\""], in: server)
    }
    return step
  }

  /// What the edit does, without a secret.
  private static func action(_ mismatch: SettingMismatch, services: [String]) -> String {
    let (wrong, right) = (mismatch.wrong, mismatch.corrections[0].text)
    let (clients, server) = (services.listed(max: 4), mismatch.server ?? "its server")
    return switch mismatch.kind {
    case .unknownHost, .hostGateway, .localhost, .noSharedNetwork:
      wrong.text.isEmpty
        ? "Set \(wrong.setting.name) to \(right)" : "Change the host \(wrong.text) to \(right)"
    case .port: "Change the port to \(right.split(separator: ":").last ?? "")"
    case .loopbackOnly: "Make \(mismatch.service) listen on \(right)"
    case .user, .guestUser: "Let \(clients) log in as the user that \(server) has"
    case .password: "Let \(clients) use the password that \(server) expects"
    case .sharedSecret: "Let \(clients) use the secret that \(server) expects"
    case .database: "Change the database \(wrong.text) to \(right)"
    case .quotes: "Remove the quotes in \(wrong.setting.name)"
    case .handedPath: "Send \(server) the path \(right)"
    case .misplacedFile: "Mount the file at \(right)"
    }
  }
}

extension SettingMismatch {
  /// Whether two mismatches have the same wrong value, and the same right one.
  fileprivate func isSame(as other: SettingMismatch) -> Bool {
    kind == other.kind && server == other.server && wrong.text == other.wrong.text
      && corrections.first?.text == other.corrections.first?.text
      && (certainty > .doubtful || wrong.setting.name == other.wrong.setting.name)
  }
}
