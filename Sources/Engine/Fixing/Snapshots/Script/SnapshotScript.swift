/// The part of a snapshot's script that follows its values, and is the same for all snapshots.
enum SnapshotScript {
  /// Raise it with each change that the scripts of existing snapshots should get.
  private static let revision = 2
  private static let revisionLine = "\n# revision "
  /// How the functions begin, in every release.
  private static let start = "\n# shellcheck shell=sh "

  static var functions: String {
    let files = [
      PackageResources.basics_sh, PackageResources.helper_sh, PackageResources.containers_sh,
      PackageResources.checks_sh, PackageResources.archives_sh, PackageResources.members_sh,
      PackageResources.cluster_sh, PackageResources.restore_sh, PackageResources.transfer_sh,
      PackageResources.commands_sh,
    ]
    return String(decoding: Array(files.joined(separator: [0x0a])), as: UTF8.self)
      + "\(revisionLine)\(revision)\n"
  }

  /// The script with its values and today's functions; nil if it needs none, or is no such script.
  static func updated(_ script: String) -> String? {
    let written = script.suffix(32).split(separator: revisionLine).dropFirst().last
    guard written.flatMap({ text in Int(text.dropLast()) }) ?? 1 < revision,
      let end = script.firstRange(of: start)?.lowerBound
    else { return nil }
    return script[...end] + functions
  }
}
