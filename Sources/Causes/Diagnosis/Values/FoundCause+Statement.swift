extension FoundCause {
  /// The title, with "Probably" unless the cause is confirmed.
  package var statement: String {
    confidence == .confirmed ? title : "Probably \(title.continuingSentence)"
  }
}

extension String {
  /// Words that begin titles and are no names, so that they lose their capital inside a sentence.
  private static let commonTitleWords: Set<Substring> = [
    "A", "An", "The", "This", "It", "Its", "Two", "No", "Nothing", "More", "Some", "Several",
    "One", "Each", "All", "Too", "Client", "Containers", "Services", "Network", "Files", "Data",
    "Replicas", "Separate", "Memory", "Disk", "Async", "Requests", "Permission", "Another",
    "Probably",
  ]

  /// A title as the continuation of a sentence.
  package var continuingSentence: String {
    guard Self.commonTitleWords.contains(prefix { $0 != " " }) else { return self }
    return prefix(1).lowercased() + dropFirst()
  }
}
