package import Findings
import Platform

extension ClockZone {
  /// The installed zone of a name such as `Europe/Berlin`; `folder` is the value of `TZDIR`.
  ///
  /// The name may come from an untrusted bundle, so it cannot lead out of that folder.
  package static func named(_ name: String, in folder: String? = nil) -> ClockZone? {
    let isInside = !name.utf8.contains(UInt8(ascii: ".")) && !name.utf8.contains(0)
    return isInside ? inFile("\(folder ?? "/usr/share/zoneinfo")/\(name)") : nil
  }

  /// The zone in a file of the time zone database, whose path must come from the user.
  package static func inFile(_ path: String) -> ClockZone? {
    ClockZone(table: TimeZoneTable.entries(inFile: path))
  }

  /// Reads a rule as in the variable TZ: `CET-1CEST,M3.5.0,M10.5.0/3`.
  package init?(rule text: String) {
    self.init(table: TimeZoneTable.entries(ofRule: text))
  }

  private init?(table: [TimeZoneTable.Entry]?) {
    guard let table else { return nil }
    let offsets = table.compactMap { entry in
      Offset(checking: entry.offset, name: entry.abbreviation)
    }
    guard let first = offsets.first, offsets.count == table.count else { return nil }
    let transitions = zip(table, offsets).dropFirst().map { entry, offset in
      Transition(at: entry.start, to: offset)
    }
    self.init(first: first, transitions: transitions)
  }
}
