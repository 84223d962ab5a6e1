import Basics
import Diagnosis
import Docker
import StackModel

/// Rewrites commands that are written for Docker on Linux into those of a site.
struct SiteCommands {
  let site: Site

  /// The starts of commands that read or set the kernel of the machine that runs them.
  private static let ofKernel = ["free ", "sysctl ", "dmesg", "nsenter ", "tee /etc/"]
  /// The starts of commands on ports and mounted files, which a virtual machine shares with its host.
  private static let ofHost = ["ss ", "df ", "ls -ld ", "rmdir ", "chown ", "chmod "]

  /// A command with the programs of the site.
  func rewritten(_ command: String) -> String {
    var text = command
    if site.isMac, !site.isRemote {
      text = Self.replacing("ss -ltnp", with: "lsof -nP -iTCP -sTCP:LISTEN", in: text)
    }
    if site.virtualMachine != nil || site.isRemote {
      text = Self.replacing("free -m", with: "docker stats --no-stream", in: text)
    }
    if site.deployer == .podmanCompose {
      text = Self.replacing("docker compose ", with: "podman-compose ", in: text)
    }
    return Self.replacing("docker ", with: site.client + " ", in: text)
  }

  /// Where a command has to run; nil if the user's own shell will do.
  func machine(for command: String) -> String? {
    func has(_ starts: [String]) -> Bool {
      starts.contains { !Self.ranges(of: $0, in: command).isEmpty }
    }
    if site.isRemote { return has(Self.ofKernel + Self.ofHost) ? "on the server" : nil }
    guard let machine = site.virtualMachine, has(Self.ofKernel) else { return nil }
    return "in the virtual machine of \(machine.rawValue)"
      + (machine == .colima ? " (colima ssh)" : "")
  }

  /// The step for this site; a command for another machine becomes text, so that no script runs it here.
  func rewritten(_ written: Remedy.Step) -> Remedy.Step {
    var step = written
    step.command = step.command.map(rewritten)
    step.verify = step.verify.map(rewritten).flatMap { machine(for: $0) == nil ? $0 : nil }
    if step.operations.isEmpty, let command = step.command, let machine = machine(for: command) {
      step.task += ". Run this \(machine): `\(command.replacing("\n", with: "; "))`"
      step.command = nil
      step.clusterCalls = nil
    }
    return step
  }

  /// The places where a command begins with some words; as arguments they do not count.
  private static func ranges(of words: String, in text: String) -> [Range<String.Index>] {
    text.ranges(of: words).filter { range in
      let before = text[..<range.lowerBound].reversed().prefix { !"\n;|&({".contains($0) }
      return ["", "sudo", "do", "then", "else", "if", "until", "!"]
        .contains(String(before.reversed()).trimmingBlanks)
    }
  }

  private static func replacing(_ words: String, with others: String, in text: String) -> String {
    ranges(of: words, in: text).reversed().reduce(into: text) {
      $0.replaceSubrange($1, with: others)
    }
  }
}
