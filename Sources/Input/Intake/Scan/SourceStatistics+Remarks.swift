import Findings
package import LogStream

extension SourceStatistics {
  /// What a reader should know of a log that was read to its end, each a phrase behind its path.
  package var remarks: [String] {
    var remarks: [String] = []
    if nulBytes > 0 {
      remarks.append(
        "\(Phrase.count(nulBytes, "NUL byte")) skipped; lines may have been lost there")
    }
    if cutLines > 0 {
      remarks.append("\(Phrase.count(cutLines, "line")) cut at the limit of 1 MiB")
    }
    return remarks + [encodingRemark].compactMap(\.self)
  }

  package var encodingRemark: String? {
    guard invalidLines > 0 else { return nil }
    return "\(Phrase.count(invalidLines, "line")) \(invalidLines == 1 ? "is" : "are") not UTF-8; "
      + "if text is unreadable, convert the log with iconv"
  }
}
