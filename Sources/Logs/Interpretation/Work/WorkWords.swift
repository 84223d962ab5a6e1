import Basics
import BuiltInPatterns
import Findings
package import LogStream
import Rules
import YAML

/// The words of `Patterns/tables/work-words.yaml`, found in any case and with any separators.
struct WorkWords {
  enum Meaning: Equatable {
    /// The key of a part; that of a duration may give the seconds of its unit.
    case key(LogFormat.Part, unit: Double?)
    case outcome(WorkOutcome)
    case unit(Double)
    /// A key that holds a status only beside a method and a path, such as `code`.
    case code
    case method, probe
  }

  static let keys = WorkWords(column: "keys")
  static let values = WorkWords(column: "values")

  /// An open hash table, because `Dictionary` would hash each word a second time.
  private var slots: [(hash: UInt64, meaning: Meaning?)] = Array(repeating: (0, nil), count: 4096)
  /// The pairs of letters with which a word begins; they rule out most others without a hash.
  private var isStart: [Bool] = Array(repeating: false, count: 32 * 32)

  private init(column: String) {
    let rows = BuiltInPatterns.table("work-words")
    let stems = rows.first { $0["is"]?.text == "duration" }?["keys"]?.texts ?? []
    let others: [String: Meaning] = ["code": .code, "verb": .method, "probe": .probe]
    for row in rows {
      let name = row["is"]?.text ?? ""
      let unit = row["seconds"]?.text.flatMap { Double($0) }
      let key = LogFormat.Part(rawValue: name).map { Meaning.key($0, unit: unit) }
      let value = WorkOutcome(rawValue: name).map(Meaning.outcome) ?? unit.map(Meaning.unit)
      for word in row[column]?.texts ?? [] { add(word, key ?? value ?? others[name]) }
      guard name == "unit", column == "keys" else { continue }
      for suffix in row["values"]?.texts ?? [] {
        for stem in stems { add(stem + suffix, .key(.duration, unit: unit)) }
      }
    }
  }

  private mutating func add(_ word: String, _ meaning: Meaning?) {
    let (index, hash) = word.withByteText(slot)
    slots[index] = (hash, meaning)
    let letters = Array(word.utf8.filter(\.isAlphanumeric))
    isStart[letters.withUnsafeBytes { Self.start(of: ByteText($0)) }] = true
  }

  subscript(word: ByteText) -> Meaning? {
    guard word.count <= 32 else { return nil }
    if word.byte(0).isLetter, word.byte(1).isAlphanumeric, !isStart[Self.start(of: word)] {
      return nil
    }
    return slots[slot(of: word).index].meaning
  }

  private static func start(of word: ByteText) -> Int {
    Int(word.byte(0) & 31) * 32 + Int(word.byte(1) & 31)
  }

  private func slot(of word: ByteText) -> (index: Int, hash: UInt64) {
    var hash = FNV.offsetBasis
    for offset in 0..<word.count where word[offset].isAlphanumeric || word[offset] >= 0x80 {
      hash = FNV.combine(hash, UInt64(word[offset] | 0x20))
    }
    var index = Int(hash % 4096)
    while slots[index].hash != 0, slots[index].hash != hash { index = (index + 1) % 4096 }
    return (index, hash)
  }
}

extension ByteText {
  /// The number at an offset, and the offset after it.
  func number(at start: Int) -> (value: Double, end: Int)? {
    var (value, divisor, index) = (0.0, 0.0, start)
    while index - start < 30 {
      if byte(index).isDigit {
        value = value * 10 + Double(byte(index) - 0x30)
        divisor *= 10
      } else if divisor == 0, hasPrefix(".", at: index), byte(index + 1).isDigit {
        divisor = 1
      } else {
        break
      }
      index += 1
    }
    return index > start ? (value / max(divisor, 1), index) : nil
  }

  /// The number of a duration, which may also be written `1,250.5` or `4.1e-06`.
  private func amount(at start: Int) -> (value: Double, end: Int)? {
    guard let first = number(at: start) else { return nil }
    // Three digits before a comma may be a status in a list of values.
    if hasPrefix(",", at: first.end), first.end - start < 3,
      end(from: first.end + 1, while: \.isDigit) == first.end + 4,
      let rest = number(at: first.end + 1)
    {
      return (first.value * 1000 + rest.value, rest.end)
    }
    guard hasPrefix("e-0", at: first.end), byte(first.end + 3).isDigit else { return first }
    let decimals = Int(byte(first.end + 3) - 0x30)
    return ((0..<decimals).reduce(first.value) { value, _ in value / 10 }, first.end + 4)
  }

  /// The duration at an offset, such as `12.5ms`, `3 s` or `1m30s`, and the offset after it.
  package func duration(at start: Int = 0) -> (seconds: Double, end: Int)? {
    var (seconds, index) = (0.0, start)
    repeat {
      guard let number = amount(at: index) else { return nil }
      let unitStart = byte(number.end) == 0x20 ? number.end + 1 : number.end
      index = end(from: unitStart) { $0.isLower || $0 >= 0x80 }
      guard index > unitStart, !hasPrefix("=", at: index),
        case .unit(let unit) = WorkWords.values[self[unitStart..<index]]
      else { return nil }
      seconds += number.value * unit
      // `1m 5s`, or `1s 250ms`.
      let mayGoOn = unit >= 1 && number.value == number.value.rounded()
      if mayGoOn, byte(index) == 0x20, let next = self.number(at: index + 1),
        case .unit(..<unit)? = WorkWords.values[
          self[next.end..<end(from: next.end, while: \.isLower)]]
      {
        index += 1
      }
    } while byte(index).isDigit
    return (seconds, index)
  }

  /// The seconds of a whole text such as `0:01:05.5`, as Python prints a duration.
  var clockDuration: Double? {
    guard let hours = number(at: 0), hasPrefix(":", at: hours.end),
      let minutes = number(at: hours.end + 1), hasPrefix(":", at: minutes.end),
      let seconds = number(at: minutes.end + 1), seconds.end == count
    else { return nil }
    return hours.value * 3600 + minutes.value * 60 + seconds.value
  }

  /// The HTTP status that the text is, or begins with before a blank.
  var status: Int? {
    guard count == 3 || byte(3) == 0x20, let number = number(at: 0), number.end == 3 else {
      return nil
    }
    return (100..<600).contains(number.value) ? Int(number.value) : nil
  }

  var isMethod: Bool { byte(1).isUpper && WorkWords.values[self] == .method }

  var isPath: Bool {
    hasPrefix("/") || hasPrefix("\\/") || hasPrefix("http://") || hasPrefix("https://")
  }

  /// The offset of the first word that is an HTTP method in capitals.
  var startOfMethod: Int? {
    firstIndex(reach: 2) { bytes in
      // A capital has the bit 0x40, and not 0x20; a method has at least three.
      let (first, second, third) = (bytes.vector(), bytes.vector(at: 1), bytes.vector(at: 2))
      let bits = first & second & third & 0x40 | (first | second | third) & 0x20
      return bits .== ByteVector(repeating: 0x40)
    } passes: { start in
      guard byte(start).isUpper, !byte(start - 1).isAlphanumeric else { return false }
      let end = end(from: start) { $0.isUpper }
      return !byte(end).isAlphanumeric && self[start..<end].isMethod
    }
  }
}
