import Findings

/// Gives a header that a proxy forwards the value that its client has sent.
enum ForwardedHeaderEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
    guard let finding = fault.findings.first(where: { $0.id.hasPrefix("compose/forwarded-") }),
      let place = finding.samples.first, let wrong = finding.values["marked"]?.first,
      let right = finding.values["wanted"]?.first,
      let line = fault.text.lines(of: place.source).first(where: { $0.number == place.line }),
      let edited = line.replacing(wrong, with: right)
    else { return nil }
    let trust =
      "After this fix, the application gets the header as the client sent it. Make sure that it "
      + "accepts only your own host names."
    return Proposal(
      kind: .changesTarget(trust), action: "Forward \(right) in place of \(wrong)",
      note: finding.title, files: fault.text.files(with: [edited]))
  }
}
