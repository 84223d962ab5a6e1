import Diagnosis
import Docker

extension RepairReview {
  /// The risk without its command, if that recreates a container which has files outside volumes.
  func review(_ risk: Risk) -> Risk {
    guard risk.command != nil, let name = risk.recreatedService else { return risk }
    let containers = site.containers.filter { container in
      container.service == name && !container.isOneOff
    }
    let files = containers.compactMap { container in
      UnsavedFiles(
        in: container, diff: UnsavedFiles.pendingDiff(of: container, site, seconds: seconds),
        beside: ["/run/secrets"], dataFolder: nil, site)
    }
    var reviewed = risk
    if let obstacle = files.lazy.compactMap(\.obstacle).first {
      reviewed.command = nil
      reviewed.explanation += " " + obstacle.warning
    } else if files.count < containers.count {
      reviewed.explanation += " It was not checked for files outside volumes, which would be lost."
    }
    return reviewed
  }
}
