import Findings
import Foundation
import Intake
import Testing

/// A constraint error that the application answers with a 4xx status is routine, also after a change.
struct ConstraintErrorTests {
  private static let error =
    "ERROR:  insert or update on table \"visits\" violates foreign key constraint \"visits_pet_fkey\""

  /// The report on two minutes in which the database logs an error that it did not log before.
  private static func report(errorsAt seconds: [Int], status: Int) throws -> String {
    func time(_ second: Int?) -> Timestamp {
      Timestamp(nanoseconds: Int64(1_767_261_600 + (second ?? 0)) * 1_000_000_000)
    }
    var stack = MadeStack()
    stack.add("db", image: "postgres:15")
    stack.add("api")
    stack.log("db", at: 0, "LOG:  database system is ready to accept connections")
    stack.log("db", at: 5, "FATAL:  role \"root\" does not exist")
    for second in seconds { stack.log("db", at: second, error) }
    for second in 1...120 {
      let answer = seconds.contains(second) ? status : 201
      stack.log("api", at: second, "10.0.0.1 - - \"POST /visits HTTP/1.1\" \(answer) 15")
    }
    var workspace = Workspace(folder: "/srv/shop")
    workspace.difference = Difference()
    workspace.difference?.departure = Difference.Deviation(
      service: "db", phrase: "keeps logging a warning that it did not log before",
      line: Evidence(source: "logs/db.log", time: time(seconds.last), text: error),
      first: time(seconds.first))
    stack.files["workspace.json"] = String(
      decoding: try JSONEncoder().encode(workspace), as: UTF8.self)
    return try stack.report()
  }

  /// The last two lists have an error that came after the application's log was read.
  @Test(arguments: [[60, 80, 118], [60, 70, 80, 116, 117, 118], [60, 80, 100, 123], [118, 121]])
  func aRejectedRequestExplainsTheError(seconds: [Int]) throws {
    let report = try Self.report(errorsAt: seconds, status: 422)
    #expect(report.hasPrefix(#"UNKNOWN  db runs, but logged an error: role "root""#), "\(report)")
  }

  @Test func aRouteThatRejectsEveryRequestIsAFault() throws {
    #expect(try Self.report(errorsAt: Array(110...120), status: 422).hasPrefix("FAULTY"))
  }

  @Test func aNewErrorThatClientsDoNotSeeIsAFault() throws {
    let report = try Self.report(errorsAt: [60, 80, 118], status: 201)
    #expect(report.hasPrefix("FAULTY") && !report.contains("fails: role"), "\(report)")
  }
}
