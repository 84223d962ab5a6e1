package import Basics
import LogStream
package import Templates

/// A baseline on disk.
package enum BaselineFile {
  /// The size limit in bytes; no valid baseline reaches it.
  private static let maxBytes = 64 << 20

  package static func read(_ path: String) throws(InvalidRequest) -> TemplateBaseline {
    do {
      let bytes = try DescriptorSource(path: path).bytes(limit: maxBytes + 1)
      guard bytes.count <= maxBytes else { throw PlainError("too large") }
      return try TemplateBaseline(parsing: bytes)
    } catch let error as TemplateBaselineError {
      throw InvalidRequest(
        "\(path):\(error.line): not as logtriage baseline writes it: \(error.reason.rawValue)")
    } catch {
      throw InvalidRequest("\(path): \(error)")
    }
  }
}
