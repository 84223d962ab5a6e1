extension Activity {
  /// Whether most failures of an outage have status 502, 503 or 504, which blame another server.
  package func hasGatewayErrors(in outage: Outage) -> Bool {
    let cells = (failureCells?.all ?? []).filter { cell in
      outage.overlaps(cell.failures.first.time, cell.failures.last.time, within: 0)
    }
    let ofGateway = cells.filter { cell in ResponseKind(status: cell.status).isGatewayError }
    return 2 * ofGateway.reduce(0) { count, cell in count + cell.failures.count }
      > outage.failures.count
  }
}
