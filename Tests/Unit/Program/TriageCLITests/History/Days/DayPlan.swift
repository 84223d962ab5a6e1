import TestSupport

/// What happens on a generated day: faults, deployments, and reports in between, in seconds.
struct DayPlan {
  enum Kind {
    /// `api` fails requests with an error of its own, until that ends by itself.
    case ownError
    /// The same between a deployment and its rollback.
    case badRelease
    /// A release refuses most requests with 429, and logs no error.
    case lowLimit
    case databaseError, databaseStopped, applicationStopped, ratesError, failingJob
  }

  struct Fault {
    let kind: Kind
    let period: Range<Int>
    /// Empty for a fault that logs none of its own.
    let error: String
    /// Nil if it fails all routes.
    let route: String?

    var root: String {
      switch kind {
      case .ownError, .badRelease, .lowLimit, .applicationStopped: "api"
      case .databaseError, .databaseStopped: "db"
      case .ratesError: "rates"
      case .failingJob: "worker"
      }
    }
  }

  static let routes = ["GET /items", "POST /orders", "GET /price"]

  private static let ownErrors = [
    "the stock table is not loaded", "the voucher has no owner",
    "no connection in the pool is free",
    "KeyError: 'postage'", "the basket cannot be priced", "TypeError: total is not a function",
    "the signature of the receipt is invalid", "template checkout.html has an unclosed block",
    "the currency XTS is unknown",
  ]
  private static let databaseErrors = [
    "cannot execute INSERT in a read-only transaction", "deadlock detected",
    "integer out of range", #"column "discount" does not exist"#,
    "value too long for type character varying(8)",
  ]

  let stack: DayStack
  /// Whether the logs were followed all day, so that no deployment deletes one.
  let isFollowed: Bool
  private(set) var faults: [Fault] = []
  /// The seconds between the stop of a container of `api` and the start of the next.
  private(set) var deployments: [Range<Int>] = []
  /// When somebody runs a report.
  private(set) var looks: [Int] = []
  private(set) var end = 90

  init(_ dice: inout SeededGenerator, faults count: Int) {
    stack = DayStack(&dice)
    // Without a proxy, nothing would be left of a fault in a deleted log.
    isFollowed = stack.proxy == nil || dice.below(3) == 0
    var kinds: [Kind] = [.ownError, .badRelease, .badRelease, .lowLimit]
    kinds += [.databaseError, .databaseStopped]
    if stack.proxy != nil { kinds.append(.applicationStopped) }
    if stack.hasRates { kinds.append(.ratesError) }
    if stack.hasWorker { kinds.append(.failingJob) }
    var own = Self.ownErrors.shuffled(using: &dice)
    var ofDatabase = Self.databaseErrors.shuffled(using: &dice)
    while faults.count < count {
      let kind = kinds[dice.below(kinds.count)]
      switch kind {
      case .databaseError:
        if let error = ofDatabase.popLast() { add(kind, error, &dice) }
      case .lowLimit, .databaseStopped, .applicationStopped:
        // The same fault soon again would be one that comes and goes.
        kinds.removeAll { other in other == kind }
        add(kind, "", &dice)
      default:
        if let error = own.popLast() { add(kind, error, &dice) }
      }
    }
    end += 60
  }

  private mutating func add(_ kind: Kind, _ error: String, _ dice: inout SeededGenerator) {
    let isDeployed = kind == .badRelease || kind == .lowLimit
    if isDeployed { deploy(&dice) }
    // A leak shows only some time after its deployment.
    if kind == .badRelease, dice.below(2) == 0 { end += dice.below(18) }
    let period = end..<end + (kind == .lowLimit ? 40 : 20) + dice.below(60)
    let mayHaveOneRoute = [.ownError, .badRelease, .databaseError].contains(kind)
    let route = mayHaveOneRoute && dice.below(2) == 0 ? Self.routes[dice.below(3)] : nil
    faults.append(
      Fault(
        kind: kind, period: period, error: error,
        route: kind == .ratesError ? Self.routes[2] : route))
    if !isFollowed, dice.below(2) == 0 { looks.append(period.upperBound - 1 - dice.below(6)) }
    end = period.upperBound
    if isDeployed { deploy(&dice) }
    end += 20 + dice.below(60)
    guard dice.below(4) == 0 else { return }
    end += 20
    deploy(&dice)
    end += 45
  }

  private mutating func deploy(_ dice: inout SeededGenerator) {
    deployments.append(end..<end + 1 + dice.below(8))
    end = deployments.last?.upperBound ?? end
  }

  /// The first second of the container of `api` that exists at a time.
  func creation(at second: Int) -> Int {
    deployments.last { gap in gap.upperBound <= second }?.upperBound ?? 0
  }

  /// Whether a line of `api` is in its last log, or in one that a report has read.
  func isKept(loggedAt second: Int) -> Bool {
    isFollowed
      || (looks + [end]).contains { look in (creation(at: look)..<look).contains(second) }
  }
}
