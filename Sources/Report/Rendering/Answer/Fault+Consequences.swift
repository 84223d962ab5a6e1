import Diagnosis
import Findings
import ReportModel

/// Tells the errors that only repeat a fault from those that add something to it.
extension Fault {
  /// The errors that its headline and its quotes show.
  var shownErrors: [ShownError] {
    let isExplained = cause?.confidence == .confirmed && cause?.isLastResort == false
    return quotes.map { quote in
      ShownError(
        line: quote.evidence.text, group: quote.group, services: services, isExplained: isExplained)
    }
  }

  /// Whether an error is background, or its facts and quotes have told it.
  ///
  /// A short report counts such an error, and `logtriage errors` lists it.
  func accounts(for entry: ErrorList.Entry) -> Bool {
    entry.isBackground || isPassedOn(entry) || isQuoted(entry) || isReturnedByServer(entry)
  }

  /// Whether a server logs the error that it returns, although it is not failing itself.
  private func isReturnedByServer(_ entry: ErrorList.Entry) -> Bool {
    guard !services.contains(entry.service), entry.error.type == nil else { return false }
    return errors.contains { quoted in
      !quoted.isWarning && entry.id != quoted.id && entry.isCopy(of: quoted)
    }
  }

  /// Whether it is a failed response that the size of the incident counts, or that a client got.
  private func isPassedOn(_ entry: ErrorList.Entry) -> Bool {
    guard let countedWork, services.contains(entry.service) else { return false }
    guard entry.status == .current, entry.responseStatus != nil else { return false }
    let isExplained = errors.first?.extent.count ?? 0 >= countedWork.count
    return entry.service == countedWork.service || entry.service != root || isExplained
  }

  /// Whether a quote has its whole text, and it adds no place in the code.
  private func isQuoted(_ entry: ErrorList.Entry) -> Bool {
    let message = entry.error.text
    let addsLocation = entry.code.map { code in
      !facts.contains { fact in fact.hasSuffix(code.location) }
    }
    guard services.contains(entry.service), addsLocation != true else { return false }
    return message.count >= ShownError.minSharedLetters
      && quotes.contains { quote in quote.evidence.text.hasSuffix(message) }
  }
}
