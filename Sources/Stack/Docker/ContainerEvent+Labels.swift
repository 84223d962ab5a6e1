import JSON

extension ContainerEvent {
  /// The labels of the container in one line of `docker events` or `podman events` as JSON.
  package static func labels(inLine line: ArraySlice<UInt8>) -> [String: String] {
    guard let json = JSONValue(line) else { return [:] }
    let ofDocker = json["Actor"]["Attributes"].members
    let labels = ofDocker.isEmpty ? json["Attributes"].members : ofDocker
    return labels.compactMapValues(\.string)
  }
}
