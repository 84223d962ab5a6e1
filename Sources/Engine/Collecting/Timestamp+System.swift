import Essentials
package import Findings

extension Timestamp {
  /// The current time of this machine.
  package static var systemTime: Timestamp {
    Timestamp(nanoseconds: Int64(Date().timeIntervalSince1970 * 1e9))
  }
}
