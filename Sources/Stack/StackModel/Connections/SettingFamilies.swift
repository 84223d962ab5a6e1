import ComposeFile

/// Finds the settings that belong to a host: `DB_PORT` and `DB_USER` for `DB_HOST`.
struct SettingFamilies {
  private var members: [SettingRole: [(setting: Setting, family: [String], rank: Int)]] = [:]
  /// The families that have an address of their own.
  private let taken: Set<[String]>

  private static let roles: [SettingRole] = [
    .port, .user, .password, .database, .accessKey, .secretKey, .driver, .enabled,
  ]

  init(_ settings: [Setting], taken: Set<[String]>) {
    self.taken = taken
    for setting in settings where !setting.text.isEmpty && !taken.isEmpty {
      for role in Self.roles {
        for (family, rank) in role.families(of: setting.words) {
          members[role, default: []].append((setting, family, rank))
        }
      }
    }
  }

  /// The setting of a role whose family is nearest to that of a connection.
  func member(_ role: SettingRole, of connection: Connection) -> Setting? {
    let host = connection.host.setting
    let ranked = members[role, default: []].compactMap { setting, family, rank -> (Setting, Int)? in
      guard setting.index != host.index, setting.isInFile == host.isInFile,
        !host.isInFile || setting.origin.file == host.origin.file,
        Self.fits(setting, role, connection),
        let distance = distance(family, setting, role, connection)
      else { return nil }
      return (setting, distance * 100 + rank)
    }
    // A file may repeat a key in several blocks.
    return ranked.min {
      ($0.1, abs($0.0.index - host.index)) < ($1.1, abs($1.0.index - host.index))
    }?.0
  }

  /// 0 for the same family, more for a related one, nil for any other.
  private func distance(
    _ family: [String], _ setting: Setting, _ role: SettingRole, _ connection: Connection
  ) -> Int? {
    let own = connection.family
    if family == own {
      return family.isEmpty && setting.source != connection.host.setting.source ? nil : 0
    }
    guard role != .enabled, !family.isEmpty, !taken.contains(family) else { return nil }
    let isServerSetting = Self.namesServer(family, of: connection)
    if role == .database, setting.words.last == "NAME", !isServerSetting { return nil }
    // `KC_DB_USERNAME` belongs to `KC_DB_URL_HOST`, and `APP_PORT` not to `APP_DB_HOST`.
    if own.starts(with: family), isServerSetting { return own.count - family.count }
    // `AWS_ACCESS_KEY_ID` is read by every client of S3, and `POSTGRES_USER` by many of PostgreSQL.
    let isGeneral = family.count == 1 && isServerSetting && role != .driver
    return isGeneral && (role == .accessKey || role == .secretKey || own.count <= 2) ? 10 : nil
  }

  /// Whether the last word of a family names the connection's kind of server.
  private static func namesServer(_ family: [String], of connection: Connection) -> Bool {
    let named = Product.implied(words: family.suffix(1))
    if let named, let product = connection.product { return named.kind == product.kind }
    let isDatabase = named?.isDatabase ?? Connection.databaseWords.contains(family.last ?? "")
    return isDatabase && (connection.product?.isDatabase ?? connection.isToDatabase)
  }

  /// Whether a key and its text can have the role: `APP_NAME` is no database, `true` no password.
  private static func fits(_ setting: Setting, _ role: SettingRole, _ connection: Connection)
    -> Bool
  {
    switch role {
    case .database:
      setting.words.last != "NAME" || connection.isToDatabase
        || connection.product?.isDatabase == true
    case .password: !["true", "false"].contains(setting.text.lowercased())
    case .accessKey: !setting.words.contains("SECRET")
    default: true
    }
  }
}
