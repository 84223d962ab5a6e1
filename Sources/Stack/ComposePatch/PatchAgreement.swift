import ComposeFile

/// Decides whether a shared value may change: all of its users must want the change.
struct PatchAgreement {
  /// The project before any edit, so that the order of edits decides nothing.
  let project: ComposeProject
  /// All settings of the patch.
  let wanted: [WantedSetting]

  /// Whether all services that share the setting's origin want the same value.
  func isWanted(_ setting: WantedSetting) -> Bool {
    guard let service = project[service: setting.service],
      let shared = setting.written(in: service)?.origin
    else { return true }
    return project.services.allSatisfy { user in
      guard let origin = setting.written(in: user)?.origin, origin.file == shared.file,
        origin.range.lowerBound == shared.range.lowerBound
      else { return true }
      return wanted.contains {
        $0.service == user.name && $0.target == setting.target && $0.value == setting.value
      }
    }
  }

  /// Whether each use of a variable is a setting that is wanted with this value.
  func isWanted(variable name: String, _ value: String) -> Bool {
    let uses = project.variables.count { $0.name == name }
    let agreeing = wanted.count { setting in
      guard setting.value == value, let service = project[service: setting.service] else {
        return false
      }
      return setting.written(in: service)?.variables.contains { $0.name == name } ?? false
    }
    return uses <= agreeing
  }
}
