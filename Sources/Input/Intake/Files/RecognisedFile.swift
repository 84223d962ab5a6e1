package import EvidenceFiles
import LogImport
import LogStream

/// A classified file; a quoted, wrapped or exported log is read unwrapped.
package struct RecognisedFile {
  package let entry: EvidenceEntry
  package let kind: EvidenceKind

  /// Classifies a file by its name, its path in a bundle and its first bytes.
  package init(_ start: EvidenceStart, isNamed: Bool, _ role: BundleLayout.Role? = nil) {
    let head = start.head
    let kind = EvidenceKind(path: start.entry.path, head: head, isNamed: isNamed, role)
    self.init(start.entry, head: head, kind: kind)
  }

  /// Finds the form in which a file of a known kind was saved.
  init(_ entry: EvidenceEntry, head: [UInt8], kind: EvidenceKind) {
    guard kind.mayBeSaved, let form = SavedForm(head: head, size: entry.size),
      form.isExport || kind.isLog
    else {
      (self.entry, self.kind) = (entry, kind)
      return
    }
    let start = form.lines(of: MemorySource(head)).readableBytes(limit: EvidenceKind.headBytes)
    self.entry = entry.saved(as: form)
    self.kind = EvidenceKind(linesOf: start.bytes)
  }
}
