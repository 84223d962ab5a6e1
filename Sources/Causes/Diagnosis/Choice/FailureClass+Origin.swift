package import Findings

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

  /// Whether a stack that nobody has touched can fail in this way.
  package var arisesInOperation: Bool {
    let classes: [FailureClass] = [
      .diskFull, .outOfMemory, .dataDamaged, .kernelSetting, .tls, .clock, .dataLocked,
      .databaseNotPrepared, .limitReached,
    ]
    return classes.contains(self)
  }

  /// Whether a client fails in this way when its server has no container.
  package var followsFromAbsentPeer: Bool { self == .nameNotResolved || self == .peerUnreachable }
}
