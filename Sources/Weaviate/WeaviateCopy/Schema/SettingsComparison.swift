import JSON
import Weaviate

/// Compares all settings of a collection on a source with those on the target.
///
/// Versions list different defaults, so a setting that is off or empty equals an absent one, and a
/// setting that only the target lists counts only if it switches something on.
package struct SettingsComparison {
  /// The differences that change what is stored or found.
  package private(set) var differences: [String] = []
  /// The differences in placement, tuning and descriptions.
  private(set) var remarks: [String] = []
  private let skipsAbsentParts: Bool

  /// The settings that change no result, with all that is below them.
  private static let harmless: Set<String> = [
    "replicationConfig", "shardingConfig", "description", "cleanupIntervalSeconds",
    "vectorCacheMaxObjects", "usingBlockMaxWAND", "filterStrategy", "skipDefaultQuantization",
    "trackDefaultQuantization",
  ]

  /// - Parameters:
  ///   - source: The settings that are wanted.
  ///   - target: The settings that are there.
  ///   - targetNodes: The size of the target, which limits the factor; nil if unknown.
  ///   - skipsAbsentParts: Whether properties and named vectors may be absent on the target.
  package init(
    _ source: CollectionSettings, _ target: CollectionSettings, targetNodes: Int?,
    skipsAbsentParts: Bool
  ) {
    self.skipsAbsentParts = skipsAbsentParts
    var members = source.members
    for key in ["class", "properties", "vectorConfig"] { members[key] = nil }
    if source.schema.hasTenants { members["shardingConfig"] = nil }
    members["replicationConfig"] = members["replicationConfig"].map { settings in
      .object(settings.members.filter { $0.key != "factor" })
    }
    compare(.object(members), .object(target.members), at: [], of: "")
    compareFactors(source.schema.factor, target.schema.factor, nodes: targetNodes)
    compareProperties(source.properties, target.properties, below: "")
    for (name, vector) in source.namedVectors where source.vectors[name] != nil {
      compareVectors(name, vector, target.namedVectors[name])
    }
  }

  /// Fewer replicas are a difference, unless the target has no more nodes.
  private mutating func compareFactors(_ here: Int, _ there: Int, nodes: Int?) {
    guard here != there else { return }
    let line = Self.line("the replication factor", "\(here)", "\(there)")
    if there < min(here, nodes ?? here) { differences.append(line) } else { remarks.append(line) }
  }

  private mutating func compareProperties(
    _ source: [JSONValue], _ target: [JSONValue], below parent: String
  ) {
    for property in source {
      let name = parent + (property["name"]?.string ?? "")
      guard let other = CollectionSettings.named(property["name"]?.string, in: target) else {
        if !skipsAbsentParts { differences.append("the target has no property \(name)") }
        continue
      }
      let types = [property, other].map { CollectionSettings.types($0).sorted() }
      guard types[0] == types[1] else {
        let texts = types.map { $0.joined(separator: ", ") }
        differences.append(Self.line("the data type of \(name)", texts[0], texts[1]))
        continue
      }
      let rest = property.members.filter {
        !["name", "dataType", "nestedProperties"].contains($0.key)
      }
      compare(.object(rest), other, at: [], of: " of property \(name)")
      compareProperties(
        property["nestedProperties"]?.elements ?? [], other["nestedProperties"]?.elements ?? [],
        below: name + ".")
    }
  }

  private mutating func compareVectors(_ name: String, _ source: JSONValue, _ target: JSONValue?) {
    guard let target else {
      if !skipsAbsentParts { differences.append("the target has no vector \(name)") }
      return
    }
    var members = source.members
    let modules = [source, target].map { $0["vectorizer"]?.members.keys.min() ?? "none" }
    if modules[0] != modules[1] {
      differences.append(Self.line("the vectorizer of vector \(name)", modules[0], modules[1]))
      members["vectorizer"] = nil
    }
    compare(.object(members), target, at: [], of: " of vector \(name)")
  }

  private mutating func compare(
    _ here: JSONValue, _ there: JSONValue?, at path: [String], of owner: String
  ) {
    guard here != there, !Self.isOff(here) || there.map(Self.isOff) == false else { return }
    let isOn = [here, there].map { $0?["enabled"]?.bool == true }
    guard case .object(let members) = here, let there, isOn[0] == isOn[1] else {
      let texts = [here, there].map { Self.text($0, at: path) }
      return add(path, owner, texts[0], texts[0] == texts[1] ? "another value" : texts[1])
    }
    for (key, value) in members { compare(value, there[key], at: path + [key], of: owner) }
    for (key, value) in there.members where members[key] == nil && value["enabled"]?.bool == true {
      add(path + [key], owner, "off", "on")
    }
  }

  private mutating func add(_ path: [String], _ owner: String, _ here: String, _ there: String) {
    let line = Self.line(path.joined(separator: ".") + owner, here, there)
    if path.contains(where: Self.harmless.contains) {
      remarks.append(line)
    } else {
      differences.append(line)
    }
  }

  private static func line(_ subject: String, _ here: String, _ there: String) -> String {
    "\(subject) is \(here) on the source and \(there) on the target"
  }

  /// Whether a value asks for nothing.
  private static func isOff(_ value: JSONValue) -> Bool {
    switch value {
    case .null: true
    case .bool(let flag): !flag
    case .number(let number): number == 0
    case .string(let text): text.isEmpty || text == "none"
    case .array(let elements): elements.isEmpty
    case .object(let members):
      members["enabled"]?.bool.map { !$0 } ?? members.values.allSatisfy(isOff)
    }
  }

  /// A value for a report; a module's texts may hold credentials, so only its model is shown.
  private static func text(_ value: JSONValue?, at path: [String]) -> String {
    guard let value, value != .null else { return "not set" }
    let isOfModule = path.dropLast().contains { $0 == "moduleConfig" || $0 == "vectorizer" }
    switch value {
    case .object: return value["enabled"]?.bool.map { $0 ? "on" : "off" } ?? "set"
    case .string(let text) where !isOfModule || path.last == "model": return String(text.prefix(60))
    case .array where !isOfModule: return String(value.line.prefix(60))
    case .bool, .number: return value.line
    default: return "set"
    }
  }
}
