import Essentials
import JSON
import Platform

/// One call of a tool, in a process of its own.
///
/// So a call can be ended at any point, and neither its memory nor a crash stays with the server.
final class ToolProcess {
  /// The variable that makes `logtriage mcp` answer one call; it names the call's private folder.
  static let folderVariable = "LOGTRIAGE_MCP_CALL"
  /// The file in that folder that tells a repair not to begin.
  static let cancelledFile = "cancelled"

  let request: MCPSession.Request
  let changesStack: Bool
  private(set) var isCancelled = false
  private let child: ChildProcess
  private let folder: String
  private let began = ContinuousClock.now
  private var reportedSeconds = 0
  private var answer: [UInt8] = []

  private static let maxSeconds = 300
  private static let progressSeconds = 5

  init(
    _ request: MCPSession.Request, changesStack: Bool, command: [String],
    environment: [String: String], in serverFolder: String
  ) throws(SystemError) {
    (self.request, self.changesStack) = (request, changesStack)
    folder = "\(serverFolder)/\(UUID().uuidString)"
    try FileSystem.makeFolders(folder)
    child = try ChildProcess(
      command,
      environment: environment.merging([Self.folderVariable: folder, "TMPDIR": folder]) { $1 },
      input: .bytes(JSONValue.object(request.parameters).bytes))
  }

  /// The temporary bundle of a call holds secrets, and a killed process cannot remove it.
  deinit { try? FileManager.default.removeItem(atPath: folder) }

  var output: FileDescriptor { child.output }

  /// Ends the call without an answer; a repair that has begun is finished first.
  func cancel() {
    isCancelled = true
    guard changesStack else { return child.end() }
    try? FileSystem.createPrivateFile("\(folder)/\(Self.cancelledFile)", [])
  }

  /// Takes the output that is there, and sends what is due; returns whether the call is over.
  func advance(send: (JSONOutput) -> Void) -> Bool {
    if isCancelled, !changesStack { return true }
    var chunk = [UInt8](repeating: 0, count: 1 << 16)
    switch chunk.withUnsafeMutableBytes({ child.read(into: $0) }) {
    case .bytes(let count): answer += chunk[..<count]
    case .nothing: break
    case .end:
      child.wait(timeout: .seconds(2))
      let text = String(decoding: answer, as: UTF8.self)
      let failure = "The call ended with status \(child.status ?? 0) and without an answer."
      if !isCancelled {
        send(request.result(text: text.isEmpty ? failure : text, isError: child.status != 0))
      }
      return true
    }
    let seconds = Int((ContinuousClock.now - began).components.seconds)
    if seconds >= Self.maxSeconds, !changesStack {
      let text = "The call was ended after \(Self.maxSeconds) s; name a smaller target."
      send(request.result(text: text, isError: true))
      return true
    }
    if seconds >= reportedSeconds + Self.progressSeconds, !isCancelled {
      reportedSeconds = seconds
      if let notice = request.progress(seconds: seconds) { send(notice) }
    }
    return false
  }
}
