import LogStream

/// The time that the engine puts in front of a line (`docker logs --timestamps`), as nanoseconds.
///
/// `2026-01-02T03:04:05.000000000Z`: fixed width with nine digits
/// (`moby/moby pkg/jsonmessage RFC3339NanoFixed`). The host's offset stands in place of `Z` with the
/// driver `local` of engines before 25 and with Podman.
enum LogStamp {
  private static let zoneStart = 29

  /// Nanoseconds since 1970; nil where the line does not begin with such a stamp.
  static func nanoseconds(_ line: UnsafeRawBufferPointer) -> Int64? {
    guard line.count > zoneStart, line[10] == UInt8(ascii: "T"),
      let instant = InstantParser.dateTime(ByteText(line), at: 0)
    else { return nil }
    let zone = line[zoneStart] == UInt8(ascii: "Z") ? "Z" : "+hh:mm"
    return instant.end == zoneStart + zone.utf8.count ? instant.nanoseconds : nil
  }
}
