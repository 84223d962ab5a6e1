import Docker

/// The containers in the output of `docker inspect`.
struct InspectOutput {
  var containers: [ContainerInspection]
  /// The 1-based numbers of the lines that were left out as no JSON.
  var ignoredLines: [Int] = []

  /// Parses saved output, which may have several JSON values, and comments and errors around them.
  static func parse(_ bytes: [UInt8]) -> Result<InspectOutput, EngineInputError> {
    let response = EngineResponse(bytes)
    guard !response.values.isEmpty else { return .failure(.notJSON) }
    return Result { () throws(EngineInputError) in
      var output = InspectOutput(containers: [], ignoredLines: response.ignoredLines)
      for value in response.values {
        output.containers += try ContainerInspection.list(json: Array(response.bytes[value]))
      }
      return output
    }
  }
}
