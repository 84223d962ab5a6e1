import Basics

extension FailureTally {
  private static let maxShapeBytes = 240
  /// Letters and digits alternate at random in an id, and a lookup needs no branch between them.
  private static let isWordByte: [Bool] = (UInt8.min...UInt8.max).map(\.isAlphanumeric)

  /// The same for lines that differ in numbers and ids only: words with a digit do not count.
  ///
  /// Parts and good states store its values, so they must not change.
  package static func shape(of message: UnsafeRawBufferPointer) -> UInt64 {
    let end = min(message.count, maxShapeBytes)
    var hash = FNV.offsetBasis
    var index = 0
    while true {
      var word: UInt64 = 0
      while index < end, message[index].isLetter {
        word = FNV.combine(word, UInt64(message[index]))
        index += 1
      }
      if index < end, message[index].isDigit {
        let isWordByte = isWordByte
        while index < end, isWordByte[Int(message[index])] { index += 1 }
      } else {
        hash = FNV.combine(hash, word)
      }
      guard index < end, message[index] != 0x0A else { return hash }
      index += 1
    }
  }
}
