import Basics
import JSON
import Weaviate

/// The one test record of a probe: always the same for a collection and tenant.
///
/// Its id does not depend on the run, so a run that was killed leaves something that the next one
/// finds by name.
package struct ProbeRecord: Equatable, Sendable {
  package let collection: String
  /// nil for a collection without tenants.
  package let tenant: String?
  package let id: String
  /// The text property that carries the marker; nil where the collection has none.
  ///
  /// Only a property that exists: with auto-schema, on by default, a new one would be added to the
  /// collection for good.
  let property: String?

  /// The value of the property.
  static let marker = "__logtriage_probe__"

  package init(collection: String, tenant: String?, property: String?) {
    self.collection = collection
    self.tenant = tenant
    self.property = property
    id = Self.id(collection, tenant)
  }

  /// A UUID of the shape of version 4 whose first group is `ltri` in ASCII.
  private static func id(_ collection: String, _ tenant: String?) -> String {
    let hash = FNV.hash(Array(collection.utf8) + [0] + Array((tenant ?? "").utf8))
    let digits = Array(hash.zeroPadded(to: 16, radix: 16))
    return "6c747269-\(String(digits[0..<4]))-4\(String(digits[4..<7]))-"
      + "8\(String(digits[7..<10]))-\(String(digits[10..<16]))000001"
  }

  /// Whether an object with this id is the test record, not user data.
  func isOwn(_ body: [UInt8]) -> Bool {
    guard let object = JSONValue(body), object["id"]?.string == id else { return false }
    guard let property else { return true }
    return object["properties"]?[property]?.string == Self.marker
  }
}
