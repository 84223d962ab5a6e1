import Basics
import ComposeFile
import Diagnosis
import Findings
import StackModel

/// Doubles a `$` that is part of a secret, and that compose took for the start of a variable.
///
/// In `postgres://shop:ab$cd9@db/shop`, compose replaces `$cd9` by nothing.
enum DollarEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
    guard fault.isOf(.wrongCredentials, .settingMissing) else { return nil }
    // Another service may lack a variable for a reason of its own.
    let owner = fault.isOf(.settingMissing) ? fault.cause.service : nil
    let cut = fault.evidence.model.cutPasswords.filter { password in
      password.service == owner ?? password.service
    }
    let changed = cut.compactMap { password -> SettingLine? in
      guard let line = fault.text.line(at: password.variable.origin),
        let range = line.text.firstRange(of: password.intended)
      else { return nil }
      return line.replacing([range], with: password.intended.replacing("$", with: "$$"))
    }.distinct()
    guard !changed.isEmpty else { return nil }
    let locations = changed.map { line in "\(fault.text.projectPath(line.file)):\(line.number)" }
    let isStored = fault.isAbout(CutPassword.storedID)
    return Proposal(
      kind: .keepsTarget,
      action: "Write $$ for the $ in the password at \(locations.joined(separator: ", ")), since "
        + "Compose reads a single $ as a variable"
        + (isStored ? ", and set the stored password" : ""),
      note: "compose reads $ as a variable",
      files: fault.text.files(with: changed),
      keepsLaterSteps: isStored)
  }
}
