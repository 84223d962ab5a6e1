/// The forms in which `cluster` and `probe` print their result.
package enum PageFormat: String {
  case terminal, markdown, json
}
