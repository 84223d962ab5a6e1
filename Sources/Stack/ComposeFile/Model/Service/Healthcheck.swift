/// The test of a service's `healthcheck`.
package struct Healthcheck: Equatable, Sendable {
  package enum Test: Equatable, Sendable {
    /// `NONE` or `disable: true`: no check, also none of the image.
    case disabled
    /// `CMD`: a program with its arguments.
    case arguments([String])
    /// `CMD-SHELL` or a string: text for `/bin/sh -c`.
    case shell(String)
    /// No `test`: that of the image.
    case image
  }

  package var test: Test
  /// Where `test` (or the whole check) is written.
  package var origin: SettingOrigin
}
