import Basics
import BuiltInPatterns
import Findings

extension NamedObjects {
  /// The fields in which a server describes the request that it could not serve.
  private static let visitorFields = BuiltInPatterns.words("failures/visitor-fields")

  /// The objects of a line that have the form of what its class is about.
  static func fitting(_ objects: [String], _ failureClass: FailureClass?, in text: String)
    -> [String]
  {
    let named = objects.filter { object in
      // A position says where the error arose, and a message code only names its wording.
      let isPosition =
        text.contains(object + ": line ") || object.hasPrefix("/") && object.contains(":")
      let isRelative = objects.contains("." + object)
      return !isRelative && !object.hasSuffix(":")
        && !visitorFields.contains { text.contains($0 + object) }
        && !(isPosition && [.fileMissing, .pathNotPermitted].contains(failureClass))
    }
    switch failureClass {
    case .nameNotResolved, .connectionRefused, .peerUnreachable:
      return named.compactMap { address(in: $0, mayBeSocket: failureClass != .nameNotResolved) }
        .distinct()
    case .deviceMissing, .kernelSetting, .wrongPlatform, .outOfMemory, .diskFull, .dataVersion:
      return named.filter { !$0.contains("://") }
    default: return named
    }
  }

  /// The host and port of a URL; nil for a path, unless it is that of a socket.
  private static func address(in object: String, mayBeSocket: Bool) -> String? {
    guard let scheme = object.firstRange(of: "://"), !object.contains("unix:") else {
      let isSocket = mayBeSocket && ["sock", "/run/", "/tmp/"].contains { object.contains($0) }
      return !object.hasPrefix("/") || isSocket ? object : nil
    }
    // A password may have a slash, so the login ends at the last `@`.
    let rest = object[scheme.upperBound...].split(separator: "@").last
    return rest?.split { "/?".contains($0) }.first.map(String.init)
  }
}
