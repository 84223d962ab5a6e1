@testable import Findings
import Foundation
import Testing

struct ErrorGroupsTests {
  private func activity(_ hashes: some Sequence<UInt64>, family: UInt64? = nil) -> Activity {
    var activity = Activity()
    for (line, hash) in zip(1..., hashes) {
      let key = ErrorGroup.Key(hash: hash, isWarning: false, family: family)
      activity.addError(key, at: Occurrence(record: line, line: line, time: nil)) {
        ErrorGroup(key, LoggedError(message: "\(hash)"), sample: Evidence(source: "a", line: line))
      }
    }
    return activity
  }

  /// One error at each of some seconds, with that second as its message.
  private func errors(at seconds: [Int]) -> ErrorGroups {
    var errors = ErrorGroups()
    let key = ErrorGroup.Key(hash: 1, isWarning: false)
    for (line, second) in zip(1..., seconds) {
      let time = Timestamp(nanoseconds: Int64(second) * 1_000_000_000)
      errors.add(key, at: Occurrence(record: line, line: line, time: time)) {
        let sample = Evidence(source: "a", line: line, time: time)
        return ErrorGroup(key, LoggedError(message: "\(second)"), sample: sample)
      }
    }
    return errors
  }

  @Test(arguments: 0...5) func eachBurstKeepsItsFirstErrorWhereverTheLogIsCut(cut: Int) {
    let seconds = [0, 1, 100, 101, 200]
    var joined = errors(at: Array(seconds[..<cut]))
    joined.append(
      errors(at: Array(seconds[cut...])), after: Occurrence(record: cut, line: cut, time: nil))
    #expect(joined.all.flatMap(\.instances).map(\.message) == ["0", "100", "200"])
    #expect(joined == errors(at: seconds))
  }

  @Test func aForgottenBurstKeepsNoError() {
    #expect(errors(at: (0..<99).map { $0 * 100 }).all.flatMap(\.instances).count == 16)
  }

  @Test func aFloodLeavesTheNewestAndTheFrequentGroups() {
    let errors = activity([0, 0, 0] + Array(1...1000)).errors
    #expect(errors.all.count <= 256)
    #expect(errors.all.first?.count == 3 && errors.all.last?.key.hash == 1000)
    #expect(errors.all.map(\.count).reduce(errors.omitted, +) == 1003)
  }

  @Test(arguments: [0, 1, 17, 199]) func twoPartsGiveTheWhole(cut: Int) {
    let hashes = (0..<200).map { (index: UInt64) in index * index % 47 }
    var joined = activity(hashes[..<cut]).errors
    joined.append(
      activity(hashes[cut...]).errors, after: Occurrence(record: cut, line: cut, time: nil))
    #expect(joined == activity(hashes).errors)
  }

  @Test(arguments: [0, 3, 12, 20]) func aFamilyFoldsWhereverTheLogIsCut(cut: Int) {
    let hashes: [UInt64] = [1, 2] + Array(1...22)
    var joined = activity(hashes[..<cut], family: 99).errors
    joined.append(
      activity(hashes[cut...], family: 99).errors,
      after: Occurrence(record: cut, line: cut, time: nil))
    #expect(joined == activity(hashes, family: 99).errors && joined.all.map(\.count) == [24])
  }

  @Test(arguments: [[], [1, 2, 1]] as [[UInt64]]) func aStoredActivityOpens(hashes: [UInt64]) throws
  {
    let stored = try JSONEncoder().encode(activity(hashes))
    #expect(try JSONDecoder().decode(Activity.self, from: stored).errors == activity(hashes).errors)
  }
}
