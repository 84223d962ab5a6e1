extension Evidence {
  /// The folder of a bundle with the logs that services write to files, each as `SERVICE/PATH`.
  package static let logFilesFolder: String = "logs/in-files/"

  /// The service that wrote a member of that folder, and the file's path in its container.
  package static func logFile(at member: String) -> (service: String, path: String)? {
    guard let folder = member.firstRange(of: logFilesFolder),
      let slash = member[folder.upperBound...].firstIndex(of: "/")
    else { return nil }
    return (String(member[folder.upperBound..<slash]), String(member[slash...]))
  }
}

extension Evidence {
  /// The source of the lines of a failed build that an earlier run has kept.
  package static var rememberedBuild: String { "last-build.log" }
}
