import Testing

@testable import CauseSources

struct ProtectionTests {
  @Test(arguments: [
    #"environment: {INFLUXDB_HTTP_AUTH_ENABLED: "true"}"#, "requirepass <secret-1>", "ssl = on",
    "allow_anonymous false", "deny all;", "URL=postgres://db/shop?sslmode=require",
    "POSTGRES_HOST_AUTH_METHOD: scram-sha-256",
  ])
  func aLineTurnsAProtectionOn(line: String) { #expect(Protection(in: [line]) == .on) }

  @Test(arguments: [
    "AUTH_ENABLED=0", "ssl = off", "allow_anonymous true", "POSTGRES_HOST_AUTH_METHOD: trust",
    "URL=postgres://db/shop?sslmode=disable",
  ])
  func aLineTurnsAProtectionOff(line: String) { #expect(Protection(in: [line]) == .off) }

  @Test(arguments: ["author = Kim", "LOGIN_URL=http://auth:8080/", "workers = 2  # not for tls"])
  func otherLinesProtectNothing(line: String) { #expect(Protection(in: [line]) == .unmentioned) }
}
