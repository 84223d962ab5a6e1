/// What an HTTP status means, in more detail than its `WorkOutcome`.
///
/// Verdicts, causes and repairs ask for the kind, and never compare status numbers.
package enum ResponseKind: Sendable {
  case content, stored, redirect, notModified
  case loginRequired, forbidden, notFound, bodyTooLarge, overLimit, requestTimeout, otherRefusal
  case abandoned
  case serverError, badGateway, gatewayTimeout

  package init(status: Int) {
    switch (WorkOutcome(status: status), status) {
    case (.done, 201), (.done, 202): self = .stored
    case (.done, 301...303), (.done, 307), (.done, 308): self = .redirect
    case (.done, 304): self = .notModified
    case (.done, _): self = .content
    case (.refused, 401), (.refused, 407): self = .loginRequired
    case (.refused, 403): self = .forbidden
    case (.refused, 404): self = .notFound
    case (.refused, 408): self = .requestTimeout
    case (.refused, 413): self = .bodyTooLarge
    case (.refused, 414), (.refused, 429), (.refused, 431): self = .overLimit
    case (.refused, _): self = .otherRefusal
    case (.abandoned, _): self = .abandoned
    case (.failed, 502), (.failed, 503): self = .badGateway
    case (.failed, 504): self = .gatewayTimeout
    case (.failed, _): self = .serverError
    }
  }

  /// Whether a proxy answers so in place of its server, whatever the route.
  package var isGatewayError: Bool { self == .badGateway || self == .gatewayTimeout }
  /// Whether a client or a proxy stopped waiting for the server.
  package var isUnanswered: Bool { self == .abandoned || self == .gatewayTimeout }
  package var isTimeout: Bool { isUnanswered || self == .requestTimeout }
  /// Whether the request was refused for its size or rate.
  package var isOverLimit: Bool { self == .bodyTooLarge || self == .overLimit }
}

extension Activity.Request {
  package var response: ResponseKind { ResponseKind(status: status) }
}

extension Activity.Route.Responses {
  package var kind: ResponseKind { ResponseKind(status: status) }
}
