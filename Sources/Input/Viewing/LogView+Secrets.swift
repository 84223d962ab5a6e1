import EvidenceFiles
import Intake
import LogStream
package import Redaction
import Rules

extension LogView {
  /// The secrets that the lines label, found in a pass of its own; a pipe that can be read once has none.
  ///
  /// A line may repeat a password long before another one, or another service, calls it that.
  package func labelledSecrets() -> [LoggedSecrets.Secret] {
    var secrets = LoggedSecrets()
    for set in sets where set.files.allSatisfy(\.entry.isRereadable) {
      let cursor = LogCursor(set.files)
      func take(_ record: Record) { secrets.take(record.text, cues: SecretCues(in: record.text)) }
      while cursor.advance(take) {}
    }
    return secrets.all
  }
}
