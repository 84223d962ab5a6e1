import Basics
import Testing

struct BasicsTests {
  @Test(
    arguments: [(1970, 1, 1, 0), (1969, 12, 31, -1), (2000, 2, 29, 11_016), (2100, 3, 1, 47_541)]
      as [(Int64, Int64, Int64, Int64)])
  func datesConvertBothWays(year: Int64, month: Int64, day: Int64, days: Int64) {
    let date = CivilDate(year: year, month: month, day: day)
    #expect(date.daysSince1970 == days)
    #expect(CivilDate(daysSince1970: days) == date)
  }

  @Test func theHashHasThePublishedValues() {
    #expect(FNV.hash("".utf8) == 0xcbf2_9ce4_8422_2325)
    #expect(FNV.hash("foobar".utf8) == 0x8594_4171_f739_67e8)
  }

  @Test func onlyTheEndsAreTrimmed() {
    #expect(" \ta b\r\n".trimmingBlanks == "a b")
    #expect(" \n".trimmingBlanks == "")
  }
}
