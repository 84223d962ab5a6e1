import EvidenceFiles
import Intake
import LogStream
package import Redaction
import Rules

extension LogView {
  /// How much of a file's end is searched before it is followed, so that this starts at once.
  private static let followedBytes = 32 << 20

  /// The secrets that the lines label, found in a pass of its own.
  ///
  /// A line may repeat a password long before another one, or another service, calls it that.
  package func labelledSecrets(isFollowed: Bool = false) -> [LoggedSecrets.Secret] {
    var secrets = LoggedSecrets()
    func take(_ record: Record) { secrets.take(record.text, cues: SecretCues(in: record.text)) }
    for set in sets where set.files.allSatisfy(\.entry.isRereadable) {
      let files = isFollowed ? Array(set.files.suffix(1)) : set.files
      if isFollowed, let entry = files.first?.entry, entry.size > Self.followedBytes,
        let source = try? entry.plainFile.map({ path in try DescriptorSource(path: path) })
      {
        // Whoever follows the file reports what cannot be read.
        try? source.seek(to: entry.size - Self.followedBytes)
        try? LogReader().read(from: source, take)
      } else {
        let cursor = LogCursor(files)
        while cursor.advance(take) {}
      }
    }
    return secrets.all
  }
}
