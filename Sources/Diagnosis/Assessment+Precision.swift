package import Findings
import Health

extension Assessment {
  /// Refines each incident's first cause with the objects and class of its decisive line.
  package mutating func refineCauses(by lines: [DecisiveLine]) {
    var refined: Set<String?> = []
    for (index, cause) in causes.enumerated() where refined.insert(cause.incident).inserted {
      guard let line = lines.first(where: { $0.service == cause.incident }) else { continue }
      if cause.objects.isEmpty { causes[index].objects = line.objects }
      // One cause may show as a refused connection, a timeout or an unknown name.
      if cause.failureClass?.isAboutPeer == true, line.failureClass?.isAboutPeer == true {
        causes[index].failureClass = line.failureClass
      }
    }
  }
}
