/// The candidate edits for a setting, in order of preference.
struct PatchCandidates {
  /// Edits of some files.
  struct Candidate {
    var edits: [String: [TextEdit]]
    /// A note for the reader of the patch.
    var note: String?
  }

  private(set) var candidates: [Candidate] = []
  /// The reasons why other locations were rejected.
  private(set) var rejections: [String] = []

  mutating func attempt(
    _ note: String? = nil, _ edits: () throws(EditError) -> [String: [TextEdit]]
  ) {
    do {
      candidates.append(Candidate(edits: try edits(), note: note))
    } catch {
      rejections.append(error.reason)
    }
  }
}
