import Basics
import Findings
import ReportModel

extension [ErrorList.Entry] {
  /// Joins the entries of failed requests whose routes differ only in a parameter.
  func foldingRoutes(of activity: Activity) -> [ErrorList.Entry] {
    guard count > 1 else { return self }
    var usages: [String: RouteParameters.Usage] = [:]
    for route in activity.routes {
      let failed = route.failures.count
      usages[route.text, default: .init()].add(
        .init(accepted: route.successes + failed, troubled: failed))
    }
    let parameters = RouteParameters(usages)
    func message(_ entry: Element) -> String {
      Element.message(
        ofFailed: parameters.folded(entry.work.first ?? ""), status: entry.responseStatus)
    }
    let families = Dictionary(grouping: self, by: message)
    return distinct(by: message).map { first in
      var row = first
      for other in families[message(first), default: []].dropFirst() {
        row.error.message = message(first)
        row.add(other)
      }
      return row
    }
  }
}

extension ErrorList.Entry {
  fileprivate mutating func add(_ other: Self) {
    func order(_ place: Occurrence) -> (Int64, Int) { (place.time?.nanoseconds ?? 0, place.line) }
    if order(other.extent.first) < order(extent.first) {
      (extent.first, sample, isNew) = (other.extent.first, other.sample, other.isNew)
    }
    if order(other.extent.last) > order(extent.last) { extent.last = other.extent.last }
    extent.count += other.extent.count
    work += other.work
    bursts += other.bursts
    isTolerated = isTolerated && other.isTolerated
    if other.status == .current { status = .current }
  }
}
