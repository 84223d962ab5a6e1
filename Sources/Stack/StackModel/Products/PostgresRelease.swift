import Basics
import ComposeFile

extension ComposeService {
  /// The major release of an image that is PostgreSQL's own or made from it; nil for others.
  ///
  /// Derived images name it behind `pg`: `pg18`, `0.8.1-pg18-trixie`.
  package var postgresMajor: Int? {
    guard let image = imageReference, let tag = image.tag, officialProduct?.kind == "postgres"
    else { return nil }
    if let start = tag.firstRange(of: "pg")?.upperBound {
      return Int(tag[start...].prefix { $0.isASCII && $0.isNumber })
    }
    guard image.isOfficial || image.name == "postgis" else { return nil }
    return Int(tag.prefix { $0.isASCII && $0.isNumber })
  }
}
