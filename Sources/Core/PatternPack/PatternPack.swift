import Platform
import YAML

/// Writes the files of a `Patterns` folder as a Swift source: `pattern-pack OUTPUT FOLDER/ FILE...`.
///
/// Run by the build, which names the files; what it writes is a part of the module
/// `BuiltInPatterns`. Without Foundation, because it is linked anew in every fresh build.
@main enum PatternPack {
  static func main() {
    let words = CommandLine.arguments
    guard words.count > 3 else { stop("usage: pattern-pack OUTPUT FOLDER/ FILE...") }
    let folder = words[2]
    // As the program sorts them: by id, and not by the name of the file.
    let ids = words[3...].map { String($0.dropFirst(folder.count).dropLast(".yaml".count)) }
    var sources: [(String, Int, [UInt8])] = []
    var documents: [(String, Int, [UInt8])] = []
    for id in ids.sorted() {
      let path = "\(folder)\(id).yaml"
      let text = contents(of: path)
      sources.append((id, 1, YAMLNode.packed(text: text)))
      documents.append((id, 1, document(text, path)))
    }
    write(
      """
      extension BuiltInPatterns {
        static let packedSources: StaticString = "\(escaped(YAMLNode.packed(sources)))"
        static let packedDocuments: StaticString = "\(escaped(YAMLNode.packed(documents)))"
      }

      """, to: words[1])
  }

  private static func document(_ source: [UInt8], _ path: String) -> [UInt8] {
    do throws(YAMLError) {
      let documents = try YAMLStream(source).documents
      if documents.count == 1, let packed = documents[0].packed { return packed }
    } catch {
      stop("\(path):\(error.line): error: \(error.message)")
    }
    stop("\(path):1: error: expected one document with texts as keys")
  }

  /// The inner part of a string literal.
  private static func escaped(_ bytes: [UInt8]) -> String {
    var result: [UInt8] = []
    result.reserveCapacity(bytes.count + bytes.count / 16)
    for byte in bytes {
      switch byte {
      case 0x22, 0x5C: result += [0x5C, byte]
      case 0x0A: result += [0x5C, 0x6E]
      case 0..<0x20, 0x7F: result += Array("\\u{\(String(byte, radix: 16))}".utf8)
      default: result.append(byte)
      }
    }
    return String(decoding: result, as: UTF8.self)
  }

  // MARK: Files

  private static func contents(of path: String) -> [UInt8] {
    guard let bytes = try? FileDescriptor(reading: path).contents() else {
      stop("\(path):1: error: cannot be read")
    }
    return bytes
  }

  private static func write(_ text: String, to path: String) {
    do {
      try NewFile.write(text.utf8, to: path, isPrivate: false)
    } catch {
      stop("\(path): error: cannot be written: \(error.reason)")
    }
  }

  private static func stop(_ message: String) -> Never {
    print(message)
    exitProcess(1)
  }
}
