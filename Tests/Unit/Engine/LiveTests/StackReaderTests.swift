import Live
import Testing

@testable import Docker

/// The readings of a container of which this machine shows nothing.
struct StackReaderTests {
  private func read(_ engine: ScriptedEngine, allowsExec: Bool = true, refusing: Set<String> = [])
    -> StackReader.Result
  {
    var container = ContainerInspection()
    (container.id, container.name, container.image) = ("abc", "db", "mariadb:11")
    container.state.isRunning = true
    container.limits.processes = 50
    let seconds = allowsExec ? 300 : StackChecker.usualSeconds
    return StackReader(engine.program(), [container], allowsExec: allowsExec, checkSeconds: seconds)
      .read(isTroubled: true, checks: [], refusing: refusing)
  }

  @Test func theEnginesFiguresGetTheTimeThatTheyTake() throws {
    let figures = #"{"ID":"abc","CPUPerc":"1%","MemUsage":"1MiB / 9MiB","PIDs":"50"}"#
    let engine = try ScriptedEngine("[ $1 = stats ] && sleep 1.6 && echo '\(figures)'")
    #expect(read(engine, allowsExec: false).readings["db"]?.tasks?.used == 50)
  }

  @Test(arguments: [true, false])
  func aRefusedLoginIsNotRepeated(wasRefused: Bool) throws {
    let engine = try ScriptedEngine("printf '100\\nERROR 1045: Access denied for root\\n'")
    let result = read(engine, refusing: wasRefused ? ["abc"] : [])
    #expect(result.readings["db"]?.missingAnswer == .loginRefused)
    #expect(result.refusals.isEmpty == wasRefused)
    #expect(engine.invocations.contains { $0.contains("-uroot") } != wasRefused)
  }
}
