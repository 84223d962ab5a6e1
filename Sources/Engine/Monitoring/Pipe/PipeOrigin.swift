package import Collecting
import Docker
import Findings
import Live
import Synchronization

/// Finds out whether a pipe carries the logs of a compose project on this engine.
package final class PipeOrigin: Sendable {
  private let project: ProjectChoice
  private let environment: [String: String]
  /// A pipe that ends before this time is a saved log, of which today's state says nothing.
  private let start = Timestamp(nanoseconds: Timestamp.systemTime.nanoseconds - 5_000_000_000)
  private let window = Mutex(LineWindow(kept: (first: 0, newest: 128 << 10)))
  private let proven = Mutex<String?>(nil)

  package init(_ project: ProjectChoice, _ environment: [String: String]) {
    (self.project, self.environment) = (project, environment)
  }

  package func take(_ bytes: UnsafeRawBufferPointer) { window.withLock { $0.append(bytes) } }

  /// The project's name, once lines have proven it; until then, each call asks the engine.
  package func provenName() -> String? {
    let sample = window.withLock { $0.bytes }
    return proven.withLock {
      $0 = $0 ?? name(writing: sample)
      return $0
    }
  }

  private func name(writing sample: [UInt8]) -> String? {
    let program = DockerProgram(environment: environment)
    func ask(_ invocation: DockerInvocation) -> [UInt8] {
      (try? program.query(invocation)) ?? []
    }
    let listed = ListedContainer.list(ask(.list(ContainerChoice())))
    guard let name = project.name(among: listed, environment) else { return nil }
    let own = listed.filter { $0.project == name && !$0.isOneOff }
    let isProven = PipedLines(sample).are(of: own, upTo: start) {
      ask(.logs($0.id, since: nil, tail: 5000, isFollowed: false))
    }
    return isProven ? name : nil
  }
}
