import Diagnosis
import Testing
import YAML

extension CauseFile {
  static func read(_ bytes: [UInt8], id: String, path: String) throws -> Cause {
    try read(#require(YAMLStream(bytes).documents.first), id: id, path: path)
  }
}
