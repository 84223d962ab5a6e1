/// A client and one server, with the connection written in one of the usual places.
struct WiredStack: CustomStringConvertible {
  enum Server: String, CaseIterable {
    case postgres, mysql, redis, mongodb, rabbitmq, s3, http
  }

  enum Place: CaseIterable {
    case url, variables, command, yaml, ini, dotEnv
  }

  enum Part: CaseIterable {
    case host, port, user, password, database
  }

  let server: Server
  let place: Place
  var values: [Part: String]

  var description: String { "\(server) in \(place)" }

  init(_ server: Server, _ place: Place) {
    (self.server, self.place) = (server, place)
    let ports: [Server: String] = [
      .postgres: "5432", .mysql: "3306", .redis: "6379", .mongodb: "27017", .rabbitmq: "5672",
      .s3: "9000", .http: "8000",
    ]
    values = [.host: "store"]
    values[.port] = ports[server]
    values[.user] = [.redis, .http].contains(server) ? nil : "keeper"
    values[.password] = server == .http ? nil : "Right-one-7"
    values[.database] = [.postgres, .mysql].contains(server) ? "orders" : nil
  }

  private var serverSettings: String {
    switch server {
    case .postgres:
      "image: postgres:17, environment: {POSTGRES_USER: keeper, POSTGRES_PASSWORD: Right-one-7, "
        + "POSTGRES_DB: orders}"
    case .mysql:
      "image: mysql:8, environment: {MYSQL_USER: keeper, MYSQL_PASSWORD: Right-one-7, "
        + "MYSQL_DATABASE: orders, MYSQL_ROOT_PASSWORD: Other-one-8}"
    case .redis: "image: redis:7, command: redis-server --requirepass Right-one-7"
    case .mongodb:
      "image: mongo:8, environment: {MONGO_INITDB_ROOT_USERNAME: keeper, "
        + "MONGO_INITDB_ROOT_PASSWORD: Right-one-7}"
    case .rabbitmq:
      "image: rabbitmq:4, environment: {RABBITMQ_DEFAULT_USER: keeper, "
        + "RABBITMQ_DEFAULT_PASS: Right-one-7}"
    case .s3:
      "image: minio/minio, command: server /data, environment: {MINIO_ROOT_USER: keeper, "
        + "MINIO_ROOT_PASSWORD: Right-one-7}"
    case .http: "image: catalog, command: uvicorn main:app --host 0.0.0.0 --port 8000"
    }
  }

  private var family: String {
    [.redis: "redis", .mongodb: "mongo", .rabbitmq: "amqp", .s3: "s3", .http: "backend"][server]
      ?? "db"
  }

  private var url: String {
    let scheme = [.rabbitmq: "amqp", .s3: "http"][server] ?? server.rawValue
    let login = values[.password].map { "\(values[.user] ?? ""):\($0)@" } ?? ""
    return "\(scheme)://\(login)\(values[.host] ?? ""):\(values[.port] ?? "")/"
      + (values[.database] ?? "")
  }

  /// One line for each value, made from its key and its text.
  private func lines(_ line: (String, String) -> String) -> String {
    Part.allCases.compactMap { part in
      let keys: [Part: String] =
        server == .s3 ? [.user: "access_key", .password: "secret_key"] : [.database: "name"]
      return values[part].map { line(keys[part] ?? "\(part)", $0) + "\n" }
    }.joined()
  }

  var files: [String: String] {
    var files: [String: String] = [:]
    let client: String
    switch place {
    case .url: client = "    environment:\n      \(family.uppercased())_URL: \(url)\n"
    case .dotEnv:
      client = "    environment:\n      - \(family.uppercased())_URL=${ADDRESS}\n"
      files[".env"] = "ADDRESS=\(url)\n"
    case .variables:
      client = "    environment:\n" + lines { "      \((family + "_" + $0).uppercased()): \($1)" }
    case .command:
      client =
        "    command: >\n      serve\n"
        + lines { "      --\(family)-\($0.replacing("_", with: "-")) \($1)" }
    case .yaml:
      client = "    volumes: [./app.yml:/etc/app.yml]\n"
      files["app.yml"] = "\(family):\n" + lines { "  \($0): \($1)" }
    case .ini:
      client = "    volumes: [./conf:/etc/app]\n"
      files["conf/app.ini"] = "[\(family)]\n" + lines { "\($0) = \($1)" }
    }
    files["compose.yaml"] =
      "services:\n  store: {\(serverSettings)}\n  app:\n    image: shop\n    depends_on: [store]\n"
      + client
    return files
  }
}
