@testable import Failures
@testable import Signatures
import Testing

/// What a start reads of the built-in files is what their whole readers give.
@Suite struct BuiltInShortcutTests {
  @Test func signaturesAreListedWithTheirOwnLiterals() {
    let listed = SignatureLibrary([.builtIn], .matching).listed
    #expect(listed.count > 100)
    for one in listed {
      let whole = ListedSignature(one.compiled.signature)
      #expect(one.literals == whole.literals, "\(one.id)")
      #expect(one.sequenceLiterals == whole.sequenceLiterals, "\(one.id)")
      #expect((one.scope, one.ends) == (whole.scope, whole.ends), "\(one.id)")
    }
  }

  @Test func briefProductsLackOnlyTheAdvice() throws {
    let files = PatternFolder.builtIn.speech.filter { $0.id.hasPrefix("products/") }
    #expect(files.count > 100)
    for source in files {
      let file = KnowledgeFile(path: source.path, document: try #require(source.document))
      var whole = try file.product()
      for place in whole.refusals.indices {
        (whole.refusals[place].means, whole.refusals[place].fix) = ("", "")
        whole.refusals[place].versions = nil
      }
      #expect(try file.briefProduct() == whole, "\(source.id)")
    }
  }
}
