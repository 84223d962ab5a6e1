/// How one operation of a repair has ended.
package enum OperationResult: Equatable, Sendable {
  case done
  /// The cluster was checked, and has all its data; the text says what was checked.
  case verified(String)
  /// The cluster was checked and works, but data is missing; the text says which.
  case verifiedWithLoss(String)
  /// `hasAdvice` is true if the message says how to continue.
  case failed(String, hasAdvice: Bool)
}
