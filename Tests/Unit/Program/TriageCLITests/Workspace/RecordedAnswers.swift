/// What engines in virtual machines answered, as their users published it.
///
/// Each value is an excerpt, with the names of people and projects replaced. A comment such as
/// `docker/compose#9752` credits the report on GitHub. The other values are from transcripts in public
/// repositories.
enum RecordedAnswers {
  /// Fields of `docker info`, converted from its text form to JSON.
  enum Engine: CaseIterable {
    case desktop, desktopOnWSL, orbStack, colima, colimaProfile
    /// No recording: a server with the system that Colima uses, as the negative case.
    case linux

    var info: String {
      let (name, system, kernel, gibibytes): (String, String, String, Double) =
        switch self {
        case .desktop: ("docker-desktop", "Docker Desktop", "6.12.72-linuxkit", 7.652)
        case .desktopOnWSL:
          ("docker-desktop", "Docker Desktop", "6.6.87.2-microsoft-standard-WSL2", 15.52)
        case .orbStack: ("orbstack", "OrbStack", "6.17.8-orbstack-00308-g8f9c941121b1", 15.67)
        case .colima: ("colima", "Ubuntu 24.04.4 LTS", "6.8.0-117-generic", 1.913)
        case .colimaProfile: ("colima-shop", "Ubuntu 24.04.4 LTS", "6.8.0-117-generic", 23.42)
        case .linux: ("server", "Ubuntu 24.04.4 LTS", "6.8.0-117-generic", 8)
        }
      return """
        {"Name":"\(name)","OperatingSystem":"\(system)","KernelVersion":"\(kernel)",
        "MemTotal":\(Int(gibibytes * Double(1 << 30)))}
        """
    }
  }

  // MARK: Errors at the start

  /// From docker/compose#9752.
  static let notShared =
    "Mounts denied: \nThe path /opt/shop is not shared from the host and is not known to Docker."

  /// From docker/for-mac#7248.
  static let privacyOnDesktop =
    "error while creating mount source path '/host_mnt/Users/me/Documents/shop/data': "
    + "mkdir /host_mnt/Users/me/Documents: operation not permitted"

  /// From orbstack/orbstack#415.
  static let privacyOnOrbStack =
    "error while creating mount source path '/Users/me/Downloads': "
    + "mkdir /Users/me/Downloads: operation not permitted"

  /// From spurin/diveintoansible-lab#53.
  static let deniedOnWindows =
    "error while creating mount source path '/host_mnt/c/users/me/shop/shared': "
    + "mkdir /host_mnt/c/users: operation not permitted"

  /// From docker/desktop-feedback#176.
  static let stagedSource =
    "/run/desktop/mnt/host/wsl/docker-desktop-bind-mounts/archlinux/"
    + "386c142e388ecac489870aa2e224ef3a51cbe6853c51d4d29de67e1d40ba547a"

  /// docker/desktop-feedback#176, where Desktop started the container before WSL.
  static func notADirectory(_ source: String, at target: String) -> String {
    """
    error during container init: error mounting "\(source)" to rootfs at "\(target)": \
    mount src=\(source), dst=\(target), dstFd=/proc/thread-self/fd/11, flags=MS_BIND|MS_REC: not a directory
    """
  }

  /// After git has replaced the mounted file.
  static let replacedFile = """
    error mounting "\(stagedSource)" to rootfs at "/usr/local/etc/php/conf.d/local.ini": \
    no such file or directory
    """

  // MARK: Logs on Colima

  /// abiosoft/colima#838, for a file outside of the shared folders.
  static let folderForFile = "cat: /tmp/test: Is a directory"

  static let failedChowns: [(image: String, target: String, log: String)] = [
    // abiosoft/colima#102; the mount is the working directory.
    ("redis:7", "/app", "chown: changing ownership of '.': Permission denied"),
    // abiosoft/colima#760
    (
      "mysql:8.1", "/var/lib/mysql",
      "chown: changing ownership of '/var/lib/mysql/': Operation not permitted"
    ),
    // abiosoft/colima#1177
    (
      "postgres:15", "/var/lib/postgresql/data",
      "chown: changing ownership of '/var/lib/postgresql/data/base/16385/2696': Permission denied"
    ),
    // theowni/Damn-Vulnerable-RESTaurant-API-Game#2
    (
      "postgres:15-alpine", "/var/lib/postgresql/data",
      "chown: /var/lib/postgresql/data: Permission denied"
    ),
  ]

  // MARK: Containers

  /// The sources of mounts in `docker inspect` on Desktop, each with its path in the user's shell.
  static let mountSources: [(reported: String, written: String)] = [
    ("/host_mnt/Users/me/shop", "/Users/me/shop"),
    ("/host_mnt/home/me/shop", "/home/me/shop"),
    ("/host_mnt/d/var/shop", "/mnt/d/var/shop"),
    // moby/moby#41824
    ("/run/desktop/mnt/host/c/shop/index.html", "/mnt/c/shop/index.html"),
  ]

  /// The labels of a mount in the short and in the long syntax.
  static let mountLabels = ["desktop.docker.io/binds/0", "desktop.docker.io/mounts/0"]

  /// `docker diff` on OrbStack, after the user has copied one file into the container.
  static let orbStackDiff = """
    C /usr
    C /usr/local
    C /usr/local/share
    A /usr/local/share/ca-certificates
    A /usr/local/share/ca-certificates/orbstack-root.crt
    C /etc
    C /etc/ssl
    C /etc/ssl/certs
    C /etc/ssl/certs/ca-certificates.crt
    A /etc/ssl/certs/orbstack-root.crt
    C /root
    A /root/test.txt
    """
}
