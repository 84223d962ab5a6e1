import Basics
import Essentials
package import Platform

/// A private file of the state folder; a missing or damaged one reads as nothing.
package struct StateFile: Sendable {
  private let path: String
  private let maxBytes: Int

  package init(_ path: String, maxBytes: Int = 1 << 20) {
    self.path = path
    self.maxBytes = maxBytes
  }

  var bytes: [UInt8] {
    (try? FileDescriptor(reading: path, isBlocking: false).contents(limit: maxBytes)) ?? []
  }

  package func value<Value: Decodable>() -> Value? {
    try? JSONDecoder().decode(Value.self, from: Data(bytes))
  }

  func write(_ bytes: some Collection<UInt8>) throws(SystemError) {
    try FileSystem.makeFolders(path.folderPrefix)
    try NewFile.write(bytes, to: path, isPrivate: true)
  }

  func remove() throws(SystemError) { try FileSystem.removeEntry(path) }

  package func write(json value: some Encodable) throws(SystemError) {
    if let data = try? JSONEncoder().encode(value) { try write(data) }
  }
}
