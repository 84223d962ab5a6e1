package import YAML

/// The images of a product and the folders in which it keeps its data: the head of its file.
package struct ProductFacts: Equatable, Sendable {
  package var name: String
  /// `title`: what a report calls it, where its name would not be understood.
  package var title: String?
  /// `images`: the images that hold it, without tags and in lower case.
  package var images: [String]
  /// `image-names`: the names under which any publisher's image is the product's server.
  package var imageNames: [String]
  package var data: [DataFolder]
  private var repositoryAddress: String?

  /// `repository`: where its issues and releases are.
  package var repository: SourceRepository? {
    repositoryAddress.flatMap(SourceRepository.init(address:))
  }

  /// Reads the facts from a file, whose values `member` gives by key.
  package init(name: String, member: (String) -> YAMLNode?) {
    self.name = name
    title = member("title")?.text
    images = (member("images")?.items ?? []).compactMap { $0.text?.lowercased() }
    imageNames = (member("image-names")?.items ?? []).compactMap { $0.text?.lowercased() }
    data = (member("data")?.items ?? []).compactMap(DataFolder.init)
    repositoryAddress = member("repository")?.text
  }
}
