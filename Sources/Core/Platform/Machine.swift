import CLibrary

/// Facts about the machine that the program runs on.
package enum Machine {
  /// Whether containers can share its kernel; on macOS they run in a virtual machine.
  package static var runsContainers: Bool {
    #if os(Linux)
    true
    #else
    false
    #endif
  }

  package static var hostName: String {
    var name = [CChar](repeating: 0, count: 256)
    _ = gethostname(&name, name.count - 1)
    return name.withUnsafeBytes { String(terminated: $0) }
  }

  package static var processorCount: Int { max(1, sysconf(Int32(_SC_NPROCESSORS_ONLN))) }

  /// The path of the running program, with links resolved.
  package static var executablePath: String? {
    #if canImport(Darwin)
    var path = [CChar](repeating: 0, count: 4096)
    var size = UInt32(path.count)
    guard _NSGetExecutablePath(&path, &size) == 0 else { return nil }
    return FileSystem.resolved(path.withUnsafeBytes { String(terminated: $0) })
    #else
    return FileSystem.target(ofLink: "/proc/self/exe")
    #endif
  }
}

/// Ends the process with an exit status.
package func exitProcess(_ status: Int32) -> Never { exit(status) }
