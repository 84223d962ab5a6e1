import Basics
package import ComposeFile
package import Docker

/// Finds the services of logs that a person has saved and named: `API log (1).txt` is that of api.
///
/// Only services without a log are considered, and a sign counts only if it fits exactly one of them.
package struct LogOwners {
  private struct Service {
    let name: String
    /// The words of its name and of its containers' names.
    let names: [[String]]
    let image: ImageReference?
  }

  /// What shows that a log is that of a service, the surest first.
  private enum Sign: CaseIterable {
    /// `API log (1).txt`
    case nameInFileName
    /// `nginx output.LOG`
    case imageInFileName
    /// `pricing listening on :8443`, `INFO worker: started`
    case signsItsLines
    /// `starting PostgreSQL 15.8`
    case announcesItsVersion
  }

  private let services: [Service]

  /// A program says who it is within its first lines.
  private static let maxLines = 60

  package init(_ project: ComposeProject?, _ containers: [ContainerInspection]) {
    var images = Dictionary(containers.map { ($0.service, $0.image) }) { first, _ in first }
    for service in project?.services ?? [] where images[service.name] == nil {
      images[service.name] = service.image?.value ?? ""
    }
    let aliases = Dictionary(grouping: containers, by: \.service)
    services = images.map { name, image in
      let names = [name] + aliases[name, default: []].map(\.name)
      return Service(
        name: name, names: names.map(Self.words), image: image.isEmpty ? nil : ImageReference(image)
      )
    }
  }

  /// The services of the files that have one, by path; `logged` have a log under their own name.
  package func owners(of files: [EvidenceFile], logged: Set<String>) -> [String: String] {
    var owners: [String: String] = [:]
    for sign in Sign.allCases {
      let taken = logged.union(owners.values)
      for file in files where owners[file.path] == nil {
        let fitting = self.fitting(sign, file)
        // `api-gateway.txt` is not the log of api where a service has the longer name.
        let longest = fitting.map(\.name.utf8.count).max()
        let best =
          sign == .nameInFileName ? fitting.filter { $0.name.utf8.count == longest } : fitting
        let free = best.filter { !taken.contains($0.name) }
        if free.count == 1 { owners[file.path] = free[0].name }
      }
    }
    return owners
  }

  private func fitting(_ sign: Sign, _ file: EvidenceFile) -> [Service] {
    let title = Self.words(of: LogChoice.stem(of: file.path.lastPathPart ?? ""))
    switch sign {
    case .nameInFileName:
      return services.filter { $0.names.contains { !$0.isEmpty && title.contains($0) } }
    case .imageInFileName:
      return services.filter { service in title.contains { Self.isProduct($0, of: service) } }
    case .signsItsLines:
      let lines = Self.firstLines(of: file)
      return services.filter { service in lines.contains { Self.isSigned($0, by: service.name) } }
    case .announcesItsVersion:
      let lines = Self.firstLines(of: file)
      return services.filter { service in lines.contains { Self.isBanner($0, of: service) } }
    }
  }

  /// The runs of letters and of digits in a text, in lower case: `Node1 (copy)` has three.
  static func words(of text: String) -> [String] {
    var words: [String] = []
    var previous: Character = " "
    for character in text.lowercased() {
      defer { previous = character }
      guard character.isLetter || character.isNumber else { continue }
      let continues = character.isLetter ? previous.isLetter : previous.isNumber
      if !continues { words.append("") }
      words[words.count - 1].append(character)
    }
    return words
  }

  private static func firstLines(of file: EvidenceFile) -> [String] {
    let head = (try? file.contents(limit: 16 << 10).bytes) ?? []
    return head.split(separator: 0x0A).prefix(maxLines).map {
      String(decoding: $0.prefix(300), as: UTF8.self).lowercased()
    }
  }

  /// Whether a word is the name of the image, or a longer form of it: `postgresql`, `mongodb`.
  private static func isProduct(_ word: String, of service: Service) -> Bool {
    guard let product = service.image.flatMap({ words(of: $0.name).first }) else { return false }
    return word.hasPrefix(product) && word.count - product.count <= (product.count >= 5 ? 2 : 0)
  }

  /// Whether the service speaks in a line; a client names it too, but as what it waits for or reaches.
  private static func isSigned(_ line: String, by service: String) -> Bool {
    let name = service.lowercased()
    let starts = ["\(name) listening", "\(name) started", "\(name) starting", "starting \(name) "]
    let marks = ["info \(name): ", "\"service\":\"\(name)\"", " service=\(name) "]
    let padded = " " + line + " "
    return starts.contains { padded.contains(" " + $0) } || marks.contains(where: padded.contains)
  }

  /// Whether a line has the product with the first number of the image's version behind it.
  private static func isBanner(_ line: String, of service: Service) -> Bool {
    guard
      let major = service.image?.version.flatMap({
        words(of: $0).first { $0.first?.isNumber == true }
      }),
      !line.contains("connect")
    else { return false }
    let parts = words(of: line).filter { $0 != "version" && $0 != "v" }
    return zip(parts, parts.dropFirst()).contains { isProduct($0, of: service) && $1 == major }
  }
}
