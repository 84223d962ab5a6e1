import Basics

/// The meaning of a field of a structured record.
package enum FieldRole {
  case time, level, message

  /// Finds the role of a name such as `msg`, `lvl` or `@timestamp`; nil for other fields.
  ///
  /// The names are those of logrus, zap, slog, pino, winston, bunyan, Python, Serilog, ECS,
  /// Monolog, hclog, nginx and PostgreSQL.
  @inline(__always)
  package init?(_ name: ByteText) {
    @inline(__always) func has(_ known: StaticString) -> Bool { name.hasPrefix(known) }
    switch name.count {
    case 1 where has("s"), 2 where has("@l"), 3 where has("lvl"),
      5 where has("level") || has("Level"), 6 where has("@level"),
      8 where has("severity") || has("LogLevel") || has("loglevel"),
      9 where has("levelname") || has("log.level"), 10 where has("level_name"),
      14 where has("error_severity"):
      self = .level
    case 2 where has("@m"), 3 where has("msg") || has("@mt"),
      7 where has("message") || has("Message"), 8 where has("@message"),
      13 where has("short_message"):
      self = .message
    case 1 where has("t"), 2 where has("ts") || has("@t"), 4 where has("time"),
      7 where has("asctime"), 8 where has("datetime"),
      9 where has("timestamp") || has("Timestamp") || has("eventTime"),
      10 where has("@timestamp") || has("time_local"), 12 where has("time_iso8601"):
      self = .time
    default: return nil
    }
  }

  /// A field's value as an instant, in nanoseconds since 1970.
  package static func instant(_ value: ByteText) -> Int64? {
    if let instant = InstantParser.dateTime(value, at: 0) { return instant.nanoseconds }
    // MongoDB's `{"$date":"…"}`.
    if value.hasPrefix("{\"$date\":\"") {
      return InstantParser.dateTime(value, at: 10)?.nanoseconds
    }
    guard value.byte(0).isDigit else { return nil }
    return InstantParser.epoch(value) ?? InstantParser.accessLog(value, at: 0)?.nanoseconds
  }
}
