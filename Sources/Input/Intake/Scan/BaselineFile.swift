package import Basics
import LogStream
package import Templates

/// A baseline on disk.
package enum BaselineFile {
  /// The size limit in bytes; no valid baseline reaches it.
  private static let maxBytes = 64 << 20

  package static func read(_ path: String) throws(InvalidRequest) -> TemplateBaseline {
    let bytes: [UInt8]
    do throws(LogStreamError) {
      bytes = try DescriptorSource(path: path).bytes(limit: maxBytes + 1)
    } catch {
      throw InvalidRequest("\(path): \(error.reason)")
    }
    guard bytes.count <= maxBytes else { throw InvalidRequest("\(path): too large") }
    do throws(TemplateBaselineError) {
      return try TemplateBaseline(parsing: bytes)
    } catch {
      throw InvalidRequest(
        "\(path):\(error.line): not as logtriage baseline writes it: \(error.reason.rawValue)")
    }
  }
}
