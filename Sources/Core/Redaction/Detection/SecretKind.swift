/// The type of a secret; the raw value is used in the pseudonym (`<password-1>`).
package enum SecretKind: String, Sendable {
  case password
  case token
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
  case email
  case user
  case address
  case phone

  /// Whether it identifies somebody, and opens nothing.
  var isPersonal: Bool { self == .email || self == .user || self == .address || self == .phone }
}
