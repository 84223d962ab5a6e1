/// The type of a secret; the raw value is used in the pseudonym (`<password-1>`).
package enum SecretKind: String, Codable, Sendable {
  case password
  case token
  /// A literal or a setting's value that is not known to be harmless.
  case value
  case secret
  case apiKey = "api-key"
  case privateKey = "private-key"
  case jwt
  case cookie
  case basicAuth = "basic-auth"
  case webhook
  case awsKey = "aws-key"
  case googleKey = "google-key"
  case azureKey = "azure-key"
  case openAIKey = "openai-key"
  case anthropicKey = "anthropic-key"
  case cohereKey = "cohere-key"
  case huggingFaceToken = "huggingface-token"
  case githubToken = "github-token"
  case gitlabToken = "gitlab-token"
  case slackToken = "slack-token"
  case card
  case iban
  case oneTimeCode = "one-time-code"
  /// A number that a label marks as somebody's own, such as that of a passport.
  case personal
  case email
  case user
  case address
  case phone

  /// Whether it identifies somebody, opens nothing, and is recognised wherever it stands.
  var isPersonal: Bool { self == .email || self == .user || self == .address || self == .phone }
}
