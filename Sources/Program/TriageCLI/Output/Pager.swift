import Platform

/// Shows a long output in the user's pager, which takes it only as fast as it is read.
struct Pager {
  private var environment: [String: String]

  /// The shell keeps its own output open until the pager ends, and leaves Ctrl-C to the pager.
  ///
  /// Status 127 means that the pager is not installed.
  private static let script = """
    trap : INT; (eval "$PAGER") >/dev/tty 2>/dev/null
    [ $? != 127 ] || cat >/dev/tty; exit
    """

  /// Nil without a terminal that can page, and if PAGER is empty.
  init?(_ terminal: Terminal) {
    // `less` ends at once if all fits the screen, shows colours, and leaves the text there.
    environment = terminal.environment.merging(["PAGER": "less", "LESS": "FRX"]) { own, _ in own }
    // The user's own options may lack the one for colours.
    environment["LESS"] = "-R " + environment["LESS", default: ""]
    guard terminal.outputIsTerminal, environment["TERM"] ?? "dumb" != "dumb",
      environment["PAGER"] != "", (try? FileDescriptor(reading: "/dev/tty")) != nil
    else { return nil }
  }

  /// Pages what `next` returns, until that is empty or the user leaves; false if it cannot start.
  func show(_ next: @escaping () -> [UInt8]) -> Bool {
    guard
      let shell = try? ChildProcess(
        ["/bin/sh", "-c", Self.script], environment: environment, input: .stream(next))
    else { return false }
    withUnsafeTemporaryAllocation(byteCount: 256, alignment: 1) { buffer in
      repeat {
        // Each Ctrl-C is the pager's, also the second.
        Interruption.hold()
        ChildProcess.awaitOutput(of: [shell])
      } while shell.read(into: buffer) != .end
    }
    shell.wait()
    return true
  }
}
