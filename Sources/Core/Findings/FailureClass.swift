/// The product-independent class of a failure; the raw values appear in the JSON report.
package enum FailureClass: String, CaseIterable, Codable, Sendable {
  case nameNotResolved = "name-not-resolved"
  case connectionRefused = "connection-refused"
  case peerUnreachable = "peer-unreachable"
  case wrongCredentials = "wrong-credentials"
  case settingMissing = "setting-missing"
  case settingInvalid = "setting-invalid"
  case pathNotPermitted = "path-not-permitted"
  case fileMissing = "file-missing"
  case diskFull = "disk-full"
  case outOfMemory = "out-of-memory"
  case portTaken = "port-taken"
  case dataVersion = "data-version"
  case dataDamaged = "data-damaged"
  case dataLocked = "data-locked"
  case databaseNotPrepared = "database-not-prepared"
  case moduleMissing = "module-missing"
  case wrongPlatform = "wrong-platform"
  case startCommandBroken = "start-command-broken"
  case tls
  case protocolMismatch = "protocol-mismatch"
  case kernelSetting = "kernel-setting"
  case notReadyYet = "not-ready-yet"
  case refusedByPolicy = "refused-by-policy"
  case listensElsewhere = "listens-elsewhere"
  case limitReached = "limit-reached"
  case programBug = "program-bug"
  case deviceMissing = "device-missing"
  case engine
  case clusterMembership = "cluster-membership"
  case clock
}

extension FailureClass {
  /// Whether the reason mostly lies in the service that the program tries to reach.
  package var isAboutPeer: Bool {
    [.connectionRefused, .nameNotResolved, .peerUnreachable, .notReadyYet].contains(self)
  }
}
