/// Two values of a stack that must agree and do not.
package enum Mismatch: Sendable {
  /// A connection against a listener or an account, or a path against a mount.
  case setting(SettingMismatch)
  /// The owner and mode of a path against the user who needs it.
  case storage(StorageMismatch)
  /// What the files say against what runs.
  case running(RunningMismatch)
  /// A limit against what a program needs or uses.
  case limit(LimitMismatch)

  /// Every mismatch of a stack; `builds` are by service.
  static func all(in stack: Stack, builds: [String: ImageBuild]) -> [Mismatch] {
    SettingMismatch.all(in: stack).map(setting) + StorageMismatch.all(in: stack).map(storage)
      + RunningMismatch.all(in: stack, builds: builds).map(running)
      + LimitMismatch.all(in: stack).map(limit)
  }
}

extension [Mismatch] {
  package var ofSettings: [SettingMismatch] {
    compactMap { if case .setting(let mismatch) = $0 { mismatch } else { nil } }
  }

  package var ofStorage: [StorageMismatch] {
    compactMap { if case .storage(let mismatch) = $0 { mismatch } else { nil } }
  }

  package var ofRunning: [RunningMismatch] {
    compactMap { if case .running(let mismatch) = $0 { mismatch } else { nil } }
  }

  package var ofLimits: [LimitMismatch] {
    compactMap { if case .limit(let mismatch) = $0 { mismatch } else { nil } }
  }
}
