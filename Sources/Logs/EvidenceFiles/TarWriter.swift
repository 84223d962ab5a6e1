package import Basics
import Platform

/// Writes a tar archive, member by member (POSIX.1-2017 ustar; pax headers for long names).
package struct TarWriter {
  private let file: NewFile
  private let time: Int

  /// Creates a file that only its owner can read.
  ///
  /// - Parameters:
  ///   - path: Its path; an existing file is replaced.
  ///   - time: Seconds since 1970 that every member is stamped with.
  /// - Throws: Why it cannot be created.
  package init(path: String, time: Int) throws(PlainError) {
    do {
      file = try NewFile(path: path, isPrivate: true)
    } catch {
      throw PlainError("\(path): cannot be written: \(error.reason)")
    }
    self.time = time
  }

  /// Adds a file.
  package func add(_ name: String, _ bytes: [UInt8]) throws(PlainError) {
    var data: [UInt8] = []
    if name.utf8.count > 100 {
      let record = Self.pax("path", name)
      data += Self.header("PaxHeader", record.count, time, kind: "x") + record
      data += Self.padding(record.count)
    }
    data += Self.header(name, bytes.count, time, kind: "0")
    do {
      try file.write(data)
      try file.write(bytes)
      try file.write(Self.padding(bytes.count))
    } catch {
      throw PlainError("\(name): \(error.reason)")
    }
  }

  /// Ends the archive.
  package func finish() throws(PlainError) {
    do {
      try file.write([UInt8](repeating: 0, count: 1024))
      try file.finish()
    } catch {
      throw PlainError(error.reason)
    }
  }

  private static func padding(_ count: Int) -> [UInt8] {
    [UInt8](repeating: 0, count: (512 - count % 512) % 512)
  }

  /// A pax field, `LENGTH KEY=VALUE\n`, whose length counts its own digits.
  private static func pax(_ key: String, _ value: String) -> [UInt8] {
    let rest = " \(key)=\(value)\n".utf8.count
    var length = rest + 1
    while String(length).utf8.count + rest != length {
      length = String(length).utf8.count + rest
    }
    return Array("\(length) \(key)=\(value)\n".utf8)
  }

  private static func header(_ name: String, _ size: Int, _ time: Int, kind: String) -> [UInt8] {
    var block = [UInt8](repeating: 0, count: 512)
    func set(_ text: String, _ offset: Int, _ length: Int) {
      for (index, byte) in zip(offset..., text.utf8.prefix(length)) { block[index] = byte }
    }
    func octal(_ value: Int, _ digits: Int) -> String {
      max(0, value).zeroPadded(to: digits, radix: 8)
    }
    set(name, 0, 100)
    set(octal(0o600, 7), 100, 7)
    set(octal(0, 7), 108, 7)
    set(octal(0, 7), 116, 7)
    set(octal(size, 11), 124, 11)
    set(octal(time, 11), 136, 11)
    set("        ", 148, 8)
    set(kind, 156, 1)
    set("ustar", 257, 5)
    set("00", 263, 2)
    let sum = block.reduce(0) { $0 + Int($1) }
    set(octal(sum, 6), 148, 6)
    block[154] = 0
    block[155] = 0x20
    return block
  }
}
