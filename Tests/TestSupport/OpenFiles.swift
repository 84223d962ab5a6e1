import Foundation

/// The limit of open files, which is 256 in a shell of macOS: too few for tests that run side by side.
enum OpenFiles {
  /// Raises the soft limit of this process to what Linux gives by default; that needs no rights.
  static func allowEnough() {
    #if canImport(Darwin)
    let resource = RLIMIT_NOFILE
    #else
    let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
    #endif
    var limit = rlimit()
    guard getrlimit(resource, &limit) == 0, limit.rlim_cur < 1024 else { return }
    limit.rlim_cur = min(1024, limit.rlim_max)
    setrlimit(resource, &limit)
  }
}
